#include "features/yaml/yamlvalue.h"

#include "base/json.h"
#include "base/textfile.h"
#include "features/yaml/references.h"

#include <QRegularExpression>

#include <set>
#include <yaml-cpp/yaml.h>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

/// What pasted text often has, and what the parser's own words do not name.
QString likelyCause(const std::string &text)
{
    if (text.starts_with("```"))
        return u"; the file begins with the ``` of Markdown"_s;
    if (text.find("\n\t") != std::string::npos)
        return u"; lines are indented with tabs, expected spaces"_s;
    return text.find("\u00a0") != std::string::npos ? u"; the file has no-break spaces (U+00A0), expected plain ones"_s : QString();
}

/// @p visits bounds the search: aliases can merge a mapping into itself.
std::optional<YAML::Node> yamlMember(const YAML::Node &node, const char *key, int &visits)
{
    if (!node.IsMap() || --visits < 0)
        return std::nullopt;
    if (const YAML::Node exact = node[key])
        return exact;
    for (const auto &each : node) {
        if (each.first.IsScalar() && qstricmp(each.first.Scalar().c_str(), key) == 0)
            return each.second;
    }
    const YAML::Node merged = node["<<"];
    if (!merged || !merged.IsSequence())
        return merged ? yamlMember(merged, key, visits) : std::nullopt;
    for (const YAML::Node &each : merged) {
        if (auto found = yamlMember(each, key, visits))
            return found;
    }
    return std::nullopt;
}

using YamlMembers = std::vector<std::pair<std::string, YAML::Node>>;

/// Adds the members of @p node, a mapping or a list of them, whose names are not @p taken, and then what they merge in.
void addYamlMembers(YamlMembers &members, std::set<std::string> &taken, const YAML::Node &node, int &visits)
{
    if (--visits < 0)
        return;
    if (node.IsSequence()) {
        for (const YAML::Node &each : node)
            addYamlMembers(members, taken, each, visits);
        return;
    }
    const std::size_t first = members.size();
    std::vector<YAML::Node> merged;
    for (const auto &each : node) {
        const std::string key = each.first.IsScalar() ? each.first.Scalar() : std::string();
        if (key == "<<" && !each.second.IsScalar())
            merged.push_back(each.second);
        else if (!taken.contains(key))
            members.emplace_back(key, each.second);
    }
    for (std::size_t i = first; i < members.size(); ++i)
        taken.insert(members[i].first);
    for (const YAML::Node &each : merged)
        addYamlMembers(members, taken, each, visits);
}

/// Takes the size of @p node, with its aliases written out, from @p room.
bool fitsWrittenOut(const YAML::Node &node, int levels, qint64 &room)
{
    constexpr qint64 perValue = 16;
    room -= perValue + (node.IsScalar() ? std::ssize(node.Scalar()) : 0);
    if (room < 0 || levels < 0)
        return false;
    return std::all_of(node.begin(), node.end(), [&](const auto &each) {
        return node.IsMap() ? fitsWrittenOut(each.first, levels - 1, room) && fitsWrittenOut(each.second, levels - 1, room)
                            : fitsWrittenOut(each, levels - 1, room);
    });
}

/// Where the document ends that begins at @p begin. YAML::LoadAll() would never end on some texts.
std::size_t endOfYamlDocument(const std::string &text, std::size_t begin)
{
    constexpr std::string_view mark = "\n---";
    for (std::size_t at = text.find(mark, begin); at != std::string::npos; at = text.find(mark, at + 1)) {
        if (static_cast<unsigned char>(text[at + mark.size()]) <= ' ')
            return at + 1;
    }
    return text.size();
}

} // namespace

struct YamlValue::Document
{
    enum class Dollars { Expanded, Unescaped, Verbatim };

    QString path; // empty: it was sent
    QMap<QString, QString> environment;
    Dollars dollars = Dollars::Expanded;
    bool isTextual = false;
};

YamlValue::YamlValue(std::shared_ptr<const Document> document, const YAML::Node &node, QString field)
    : m_document(std::move(document)), m_node(std::make_shared<const YAML::Node>(node)), m_field(std::move(field))
{}

Result<YamlValue> YamlValue::parseFile(const QString &path, const QMap<QString, QString> &environment)
{
    return parseDocuments(path, environment).map([&](const std::vector<YamlValue> &all) {
        return all.empty() ? YamlValue(std::make_shared<const Document>(Document{path, environment}), YAML::Node(), {}) : all.front();
    });
}

Result<std::vector<YamlValue>> YamlValue::parseDocuments(const QString &path, const QMap<QString, QString> &environment)
{
    return readTextFile(path, 4, "#").and_then([&](const std::string &text) { return parseAll(text, {path, environment}); });
}

Result<std::vector<YamlValue>> YamlValue::parseSent(const std::string &text)
{
    constexpr int levels = 64;
    qint64 room = 10 * std::ssize(text) + (4 << 20);
    auto all = parseAll(text, {{}, {}, Document::Dollars::Verbatim});
    if (all && !std::ranges::all_of(*all, [&](const YamlValue &each) { return fitsWrittenOut(*each.m_node, levels, room); }))
        return fail(ErrorCode::InvalidInput, u"expected at most 64 levels, and aliases that make the file at most ten times as large"_s);
    return all;
}

Result<std::vector<YamlValue>> YamlValue::parseAll(const std::string &text, const Document &document)
{
    const auto shared = std::make_shared<const Document>(document);
    std::vector<YamlValue> all;
    for (std::size_t begin = 0, end = 0; begin < text.size(); begin = end) {
        end = endOfYamlDocument(text, begin);
        const std::string part = text.substr(begin, end - begin);
        try {
            const auto json = JsonDocument::parse(part); // the YAML parser refuses JSON's escaped surrogate pairs
            if (const YAML::Node node = YAML::Load(json ? json->root().json() : part); !node.IsNull())
                all.push_back({shared, node, {}});
        } catch (const YAML::Exception &error) {
            const auto line = std::ranges::count(std::string_view(text).substr(0, begin), '\n') + error.mark.line + 1;
            const QString why = QString::fromStdString(error.msg) + likelyCause(text);
            return fail(ErrorCode::InvalidInput, u"%1 line %2: %3"_s.arg(document.path, QString::number(line), why).trimmed());
        }
    }
    return all;
}

bool YamlValue::isMapping() const
{
    return m_node->IsMap();
}

bool YamlValue::isList() const
{
    return m_node->IsSequence();
}

tl::unexpected<Error> YamlValue::failExpecting(const QString &what) const
{
    const QString got = m_node->IsScalar()     ? u"\"%1\""_s.arg(QString::fromStdString(m_node->Scalar()))
                        : m_node->IsMap()      ? u"a mapping"_s
                        : m_node->IsSequence() ? u"a list"_s
                                               : u"nothing"_s;
    const QString file = m_document->path.isEmpty() ? QString() : m_document->path + u": "_s;
    return fail(ErrorCode::InvalidInput, u"%1%2: expected %3, got %4"_s.arg(file, m_field.isEmpty() ? u"the file"_s : m_field, what, got));
}

bool YamlValue::exists() const
{
    return !m_node->IsNull();
}

YamlValue YamlValue::operator[](const char *key) const
{
    const QString field = (m_field.isEmpty() ? QString() : m_field + u'.') + QString::fromLatin1(key);
    int visits = 64;
    return {m_document, yamlMember(*m_node, key, visits).value_or(YAML::Node(YAML::NodeType::Null)), field};
}

YamlValue YamlValue::verbatim() const
{
    Document document = *m_document;
    document.dollars = Document::Dollars::Verbatim;
    return {std::make_shared<const Document>(std::move(document)), *m_node, m_field};
}

YamlValue YamlValue::unescaped() const
{
    Document document = *m_document;
    document.dollars = Document::Dollars::Unescaped;
    return {std::make_shared<const Document>(std::move(document)), *m_node, m_field};
}

YamlValue YamlValue::textual() const
{
    Document document = *m_document;
    document.isTextual = true;
    return {std::make_shared<const Document>(std::move(document)), *m_node, m_field};
}

std::vector<YamlValue> YamlValue::elements() const
{
    std::vector<YamlValue> values;
    if (!m_node->IsSequence())
        return values;
    for (const YAML::Node &each : *m_node)
        values.push_back({m_document, each, u"%1[%2]"_s.arg(m_field).arg(values.size())});
    return values;
}

std::vector<std::pair<QString, YamlValue>> YamlValue::members() const
{
    std::vector<std::pair<QString, YamlValue>> values;
    if (!m_node->IsMap())
        return values;
    YamlMembers all;
    std::set<std::string> taken;
    int visits = 64;
    addYamlMembers(all, taken, *m_node, visits);
    for (const auto &[name, node] : all) {
        const QString key = QString::fromStdString(name);
        values.emplace_back(key, YamlValue{m_document, node, (m_field.isEmpty() ? QString() : m_field + u'.') + key.left(200)});
    }
    return values;
}

Result<std::vector<YamlValue>> YamlValue::list() const
{
    if (exists() && !m_node->IsSequence())
        return failExpecting(u"a list"_s);
    return elements();
}

Result<std::vector<std::pair<QString, YamlValue>>> YamlValue::mapping() const
{
    if (exists() && !m_node->IsMap())
        return failExpecting(u"a mapping"_s);
    return members();
}

Result<std::string> YamlValue::scalar() const
{
    if (m_document->dollars == Document::Dollars::Unescaped)
        return QByteArray::fromStdString(m_node->Scalar()).replace("$$", "$").toStdString();
    if (m_document->dollars == Document::Dollars::Verbatim)
        return m_node->Scalar();
    auto expanded = withReferences(QString::fromStdString(m_node->Scalar()), m_document->environment);
    if (!expanded)
        return fail(ErrorCode::InvalidInput, u"%1: %2: %3"_s.arg(m_document->path, m_field, expanded.error().detail));
    return expanded->toStdString();
}

Result<QString> YamlValue::text(const QString &fallback) const
{
    if (!exists())
        return fallback;
    if (!m_node->IsScalar())
        return failExpecting(u"text"_s);
    return scalar().map([](const std::string &text) { return QString::fromStdString(text); });
}

Result<QString> YamlValue::templateText() const
{
    const auto plain = text(); // its errors name the field
    if (!plain || m_document->dollars != Document::Dollars::Expanded)
        return plain;
    return verbatim().text().and_then(
        [&](const QString &written) { return withReferences(written, m_document->environment, ReferringText::Template); });
}

Result<bool> YamlValue::boolean(bool fallback) const
{
    if (!exists())
        return fallback;
    const auto value = text();
    if (!value)
        return tl::unexpected(value.error());
    static const QStringList yes{u"true"_s, u"yes"_s, u"on"_s}, no{u"false"_s, u"no"_s, u"off"_s};
    const QString word = value->toLower();
    if (!yes.contains(word) && !no.contains(word))
        return failExpecting(u"true or false"_s);
    return yes.contains(word);
}

Result<qint64> YamlValue::integer(qint64 fallback) const
{
    if (!exists())
        return fallback;
    const auto value = text();
    if (!value)
        return tl::unexpected(value.error());
    bool isNumber = false;
    const qint64 number = value->toLongLong(&isNumber);
    return isNumber ? Result<qint64>(number) : Result<qint64>(failExpecting(u"a whole number"_s));
}

Result<std::string> YamlValue::json(std::size_t largest) const
{
    std::string out;
    return writeJson(out, 0, largest).map([&] { return std::move(out); });
}

Result<void> YamlValue::writeScalar(std::string &out) const
{
    const auto value = scalar();
    if (!value)
        return tl::unexpected(value.error());
    const QString text = QString::fromStdString(*value);
    static const QRegularExpression jsonNumber(u"^-?(0|[1-9][0-9]*)(\\.[0-9]+)?([eE][-+]?[0-9]+)?$"_s);
    static const QStringList truths{u"true"_s, u"True"_s, u"TRUE"_s, u"false"_s, u"False"_s, u"FALSE"_s};
    const bool isQuoted = m_document->isTextual || m_node->Tag() == "!";
    if (!isQuoted && jsonNumber.match(text).hasMatch())
        out += *value; // as it stands: long ids keep all their digits
    else if (!isQuoted && truths.contains(text))
        out += text.toLower().toStdString();
    else
        JsonWriter(out).value(*value);
    return {};
}

Result<void> YamlValue::writeJson(std::string &out, int depth, std::size_t largest) const
{
    constexpr int deepest = 64;
    if (out.size() > largest || depth > deepest) // aliases can make a small file a large value
        return failExpecting(u"at most %1 MiB and 64 levels"_s.arg(largest >> 20));
    if (!exists()) {
        out += "null";
    } else if (m_node->IsScalar()) {
        return writeScalar(out);
    } else {
        const bool isMap = m_node->IsMap();
        out += isMap ? '{' : '[';
        bool first = true;
        const auto next = [&](const YamlValue &value) { return value.writeJson(out, depth + 1, largest); };
        for (const auto &[key, value] : members()) {
            out += first ? "" : ",";
            first = false;
            JsonWriter(out).value(key);
            out += ':';
            if (auto done = next(value); !done)
                return done;
        }
        for (const YamlValue &value : elements()) {
            out += first ? "" : ",";
            first = false;
            if (auto done = next(value); !done)
                return done;
        }
        out += isMap ? '}' : ']';
    }
    return {};
}

} // namespace mdash
