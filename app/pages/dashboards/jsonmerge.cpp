#include "pages/dashboards/jsonmerge.h"

#include "base/utf8.h"
#include "models/dashboarddiff.h"

#include <QHash>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

/// The fields of an object or the elements of an array, by name.
struct NamedEntries
{
    QStringList names;
    QHash<QString, const JsonTree *> values;

    void add(const QString &name, const JsonTree &value)
    {
        names.append(name);
        values.insert(name, &value);
    }
    [[nodiscard]] QStringList namesAlsoIn(const NamedEntries &other) const
    {
        QStringList shared = names;
        shared.removeIf([&other](const QString &name) { return !other.values.contains(name); });
        return shared;
    }
};

QString entryIdentity(const JsonTree &entry)
{
    const auto textOf = [](const JsonTree &value) {
        return fromUtf8(value.isNumber() || value.isBool() ? value.json() : std::string(value.text()));
    };
    if (!entry.isObject())
        return textOf(entry);
    const JsonTree &spec = entry["spec"];
    for (const JsonTree *mark :
         {&spec["element"]["name"], &entry["refId"], &spec["refId"], &entry["name"], &spec["name"], &spec["id"], &spec["title"],
          &entry["id"], &entry["title"], &entry["matcher"]["options"], &entry["group"], &entry["kind"]}) {
        if (QString text = textOf(*mark); !text.isEmpty())
            return text;
    }
    return {};
}

NamedEntries entriesOfObject(const JsonTree &object)
{
    NamedEntries entries;
    for (const auto &[name, value] : object.members())
        entries.add(fromUtf8(name), value);
    return entries;
}

/// An element that replaces one of @p base at the same index under a new name is treated as renamed. Returns nullopt if any element has no
/// identity.
std::optional<NamedEntries> entriesOfList(const JsonTree &list, const NamedEntries &base)
{
    NamedEntries own, entries;
    QHash<QString, int> counts;
    for (const JsonTree &entry : list.elements()) {
        const QString name = entryIdentity(entry);
        if (name.isEmpty())
            return std::nullopt;
        const int count = ++counts[name];
        own.add(count == 1 ? name : u"%1 (%2)"_s.arg(name, QString::number(count)), entry);
    }
    for (qsizetype at = 0; const JsonTree &entry : list.elements()) {
        const QString name = own.names.at(at), previous = base.names.value(at);
        const bool mayBeRenamed = entry.isObject() && !entry["spec"].has("element") && !entry["spec"].has("id");
        entries.add(mayBeRenamed && !previous.isEmpty() && !base.values.contains(name) && !own.values.contains(previous) ? previous : name,
                    entry);
        ++at;
    }
    return entries;
}

/// Keeps the order of @p leading. A name that only @p other has is inserted before its successor in @p other.
QStringList interleavedNames(const NamedEntries &leading, const NamedEntries &other)
{
    QHash<QString, QStringList> before;
    QStringList waiting, order;
    for (const QString &name : other.names) {
        if (leading.values.contains(name))
            before.insert(name, std::exchange(waiting, {}));
        else
            waiting.append(name);
    }
    for (const QString &name : leading.names)
        order << before.value(name) << name;
    return order + waiting;
}

std::optional<JsonTree> mergedValue(const JsonTree *base, const JsonConflict &sides, const KeepsMine &keepsMine);

JsonTree mergedEntries(const NamedEntries &base, const NamedEntries &mine, const NamedEntries &theirs, JsonTree whole,
                       const QStringList &path, const KeepsMine &keepsMine)
{
    const bool isReordered = base.namesAlsoIn(mine) != mine.namesAlsoIn(base);
    for (const QString &name : isReordered ? interleavedNames(mine, theirs) : interleavedNames(theirs, mine)) {
        auto value =
            mergedValue(base.values.value(name), {path + QStringList{name}, mine.values.value(name), theirs.values.value(name)}, keepsMine);
        if (value && whole.isArray())
            whole.append(std::move(*value));
        else if (value)
            whole.set(name.toStdString(), std::move(*value));
    }
    return whole;
}

std::optional<JsonTree> mergedValue(const JsonTree *base, const JsonConflict &sides, const KeepsMine &keepsMine)
{
    const auto same = [](const JsonTree *a, const JsonTree *b) { return a && b ? isSameJson(*a, *b) : a == b; };
    const auto copyOf = [](const JsonTree *value) { return value ? std::optional(*value) : std::nullopt; };
    const auto &[path, mine, theirs] = sides;
    if (same(base, mine))
        return copyOf(theirs);
    if (same(base, theirs) || same(mine, theirs))
        return copyOf(mine);
    const JsonTree nothing;
    const JsonTree &old = base ? *base : nothing;
    if (mine && theirs && mine->isArray() && theirs->isArray()) {
        const auto known = entriesOfList(old, {});
        const auto my = known ? entriesOfList(*mine, *known) : std::nullopt, their = known ? entriesOfList(*theirs, *known) : std::nullopt;
        if (known && my && their)
            return mergedEntries(*known, *my, *their, JsonTree::array(), path, keepsMine);
    }
    if (mine && theirs && mine->isObject() && theirs->isObject()) {
        const JsonTree &myKind = (*mine)["kind"], &theirKind = (*theirs)["kind"];
        if (!myKind.truthy() || !theirKind.truthy() || myKind == theirKind)
            return mergedEntries(entriesOfObject(old), entriesOfObject(*mine), entriesOfObject(*theirs), JsonTree::object(), path,
                                 keepsMine);
    }
    return copyOf(keepsMine(sides) ? mine : theirs);
}

} // namespace

JsonTree mergedJson(const JsonTree &base, const JsonTree &mine, const JsonTree &theirs, const KeepsMine &keepsMine)
{
    return mergedValue(&base, {{}, &mine, &theirs}, keepsMine).value_or(JsonTree());
}

} // namespace mdash::console
