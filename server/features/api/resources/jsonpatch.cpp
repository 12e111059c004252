#include "features/api/resources/jsonpatch.h"

#include "base/try.h"
#include "base/utf8.h"

#include <QStringList>

#include <algorithm>
#include <map>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

std::map<std::string_view, JsonValue> jsonMembersByKey(const JsonValue &object)
{
    std::map<std::string_view, JsonValue> byKey;
    for (const auto &[key, value] : object.members())
        byKey[key] = value;
    return byKey;
}

void writeMergePatched(JsonWriter &json, const JsonValue &target, const JsonValue &patch)
{
    if (!patch.isObject()) {
        json.raw(patch.json());
        return;
    }
    auto changes = jsonMembersByKey(patch);
    const auto writeChanged = [&](std::string_view key, const JsonValue &previous) {
        const auto change = changes.find(key);
        if (change == changes.end())
            return false;
        if (const JsonValue value = std::exchange(change->second, {}); !value.isNull())
            writeMergePatched(json.key(key), previous, value);
        return true;
    };
    json.beginObject();
    for (const auto &[key, value] : target.members()) {
        if (!writeChanged(key, value))
            json.rawMember(key, value.json());
    }
    for (const JsonMember &added : patch.members())
        writeChanged(added.key, {});
    json.endObject();
}

/// A value that is expanded only along the paths of JSON pointers, so the tree is no deeper than the longest pointer.
struct PatchedValue
{
    std::string key;
    JsonValue value;
    bool isOpen = false;
    std::vector<PatchedValue> children{};

    void open()
    {
        if (isOpen || !(value.isObject() || value.isArray()))
            return;
        isOpen = true;
        for (const JsonMember &each : value.members())
            children.push_back({std::string(each.key), each.value});
        for (const JsonValue &each : value.elements())
            children.push_back({{}, each});
    }

    void write(JsonWriter &json) const
    {
        if (!isOpen) {
            json.raw(value.json());
            return;
        }
        value.isArray() ? json.beginArray() : json.beginObject();
        for (const PatchedValue &child : children)
            child.write(value.isArray() ? json : json.key(child.key));
        value.isArray() ? json.endArray() : json.endObject();
    }

    [[nodiscard]] std::string text() const
    {
        std::string out;
        JsonWriter json(out);
        write(json);
        return out;
    }
};

class JsonPatcher
{
public:
    explicit JsonPatcher(const JsonValue &target) { m_owner.children.push_back({{}, target}); }

    [[nodiscard]] std::string text() const { return m_owner.children.empty() ? "null" : m_owner.children.front().text(); }

    Result<void> apply(const JsonValue &operation)
    {
        const std::string_view op = operation["op"].string();
        const JsonValue path = operation["path"], from = operation["from"], value = operation["value"];
        if (op == "remove")
            return remove(path);
        if (op == "copy" || op == "move") {
            const JsonValue taken = TRY(read(from));
            TRY((op == "move" ? remove(from) : Result<void>()));
            return put(path, taken, true);
        }
        if (op != "add" && op != "replace" && op != "test")
            return fail(ErrorCode::InvalidInput,
                        u"op: expected add, remove, replace, move, copy or test, got \"%1\""_s.arg(fromUtf8(op).left(60)));
        if (!value.exists())
            return fail(ErrorCode::InvalidInput, u"value: required"_s);
        if (op != "test")
            return put(path, value, op == "add");
        const JsonValue found = TRY(read(path));
        if (isEquivalentJson(found, value))
            return {};
        return fail(ErrorCode::Unprocessable, u"%1: expected %2, got %3"_s.arg(path.text().left(200), fromUtf8(value.json()).left(60),
                                                                               fromUtf8(found.json()).left(60)));
    }

private:
    struct Place
    {
        std::reference_wrapper<PatchedValue> parent;
        std::size_t index = 0; // equal to the number of children: append
        std::string key;

        [[nodiscard]] auto &siblings() const { return parent.get().children; }
        [[nodiscard]] auto position() const { return siblings().begin() + static_cast<std::ptrdiff_t>(index); }
        [[nodiscard]] bool exists() const { return index < siblings().size(); }
    };

    static std::size_t indexIn(const PatchedValue &parent, const std::string &key)
    {
        if (parent.value.isObject())
            return static_cast<std::size_t>(std::ranges::find(parent.children, key, &PatchedValue::key) - parent.children.begin());
        if (!parent.value.isArray())
            return std::string::npos;
        const std::size_t index = fromUtf8(key).toUInt();
        return key == "-" ? parent.children.size() : std::to_string(index) == key ? index : std::string::npos;
    }

    Result<Place> find(const JsonValue &pointer, bool mayBeNew)
    {
        const QString path = pointer.text(u"?"_s);
        if (!(path.isEmpty() || path.startsWith(u'/')) || path.count(u'/') > static_cast<qsizetype>(JsonLimits().depth))
            return fail(ErrorCode::InvalidInput,
                        u"expected a pointer such as /spec/title, got %1"_s.arg(fromUtf8(pointer.json()).left(60)));
        const auto missing = [&] { return fail(ErrorCode::Unprocessable, u"there is no %1"_s.arg(path.left(200))); };
        Place place{m_owner, 0, {}};
        for (QString &token : path.split(u'/').mid(1)) {
            if (!place.exists())
                return missing();
            PatchedValue &parent = *place.position();
            parent.open();
            m_work += parent.children.size();
            const std::string key = token.replace("~1"_L1, "/"_L1).replace("~0"_L1, "~"_L1).toStdString();
            place = {parent, indexIn(parent, key), key};
        }
        if (m_work > JsonLimits().bytes)
            return fail(ErrorCode::TooLarge,
                        u"the patch copies or moves more than 32 MiB: send a smaller patch, or the whole object with PUT"_s);
        if (!place.exists() && !(mayBeNew && place.index == place.siblings().size()))
            return missing();
        return place;
    }

    Result<JsonValue> read(const JsonValue &pointer)
    {
        const auto place = TRY(find(pointer, false));
        const std::string found = place.position()->text();
        m_work += found.size();
        return JsonDocument::parse(found).map([this](const JsonDocument &copy) { return m_copies.emplace_back(copy).root(); });
    }

    Result<void> remove(const JsonValue &pointer)
    {
        return find(pointer, false).map([](const Place &place) { place.siblings().erase(place.position()); });
    }

    Result<void> put(const JsonValue &pointer, const JsonValue &value, bool adds)
    {
        return find(pointer, adds).map([&](const Place &place) {
            if (!place.exists() || (adds && place.parent.get().value.isArray()))
                place.siblings().insert(place.position(), PatchedValue{place.key, value});
            else
                *place.position() = PatchedValue{place.key, value};
        });
    }

    PatchedValue m_owner; // parent of the root
    std::vector<JsonDocument> m_copies;
    std::size_t m_work = 0; // bytes copied plus children visited
};

} // namespace

bool isEquivalentJson(const JsonValue &a, const JsonValue &b)
{
    if (a.isObject() && b.isObject()) {
        return std::ranges::equal(jsonMembersByKey(a), jsonMembersByKey(b), [](const auto &left, const auto &right) {
            return left.first == right.first && isEquivalentJson(left.second, right.second);
        });
    }
    if (a.isArray() && b.isArray())
        return std::ranges::equal(a.elements(), b.elements(), isEquivalentJson);
    return a.isNumber() && b.isNumber() ? a.number() == b.number() && a.integer() == b.integer() : a.json() == b.json();
}

std::string withMergePatch(const JsonValue &target, const JsonValue &patch)
{
    std::string text;
    JsonWriter json(text);
    writeMergePatched(json, target, patch);
    return text;
}

Result<std::string> withJsonPatch(const JsonValue &target, const JsonValue &patch)
{
    constexpr std::size_t maxOperations = 10'000;
    if (!patch.isArray() || patch.size() > maxOperations)
        return fail(ErrorCode::InvalidInput, u"request body: expected a list of at most %1 operations"_s.arg(maxOperations));
    JsonPatcher patcher(target);
    int number = 0;
    for (const JsonValue &operation : patch.elements()) {
        if (const auto done = patcher.apply(operation); !done)
            return fail(done.error().code, u"patch[%1]: "_s.arg(number) + done.error().detail);
        ++number;
    }
    return patcher.text();
}

} // namespace mdash
