#include "platform/yaml/yamlvalue.h"

#include "base/commontexts.h"
#include "base/json.h"
#include "base/textfile.h"
#include "base/try.h"
#include "base/utf8.h"
#include "platform/config/spelling.h"
#include "platform/yaml/references.h"
#include "platform/yaml/yamltree.h"

#include <QRegularExpression>

#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

const YamlNode absentYamlNode;

/// The value of the first key in the mapping @p node that satisfies @p isWanted, or null.
template<class IsWanted>
const YamlNode *findYamlKey(const YamlNode &node, IsWanted isWanted)
{
    for (std::size_t i = 0; i + 1 < node.children.size(); i += 2) {
        if (node.children[i]->kind == YamlNode::Kind::Scalar && isWanted(node.children[i]->text))
            return node.children[i + 1];
    }
    return nullptr;
}

/// @p text as JSON spells it, if it is a number such as `+5`, `.95`, `1_000` or `0x1F`. Otherwise it is empty. Texts such as `007` and
/// `2024_01` are numbers to some parsers, but usually meant as names.
QString jsonNumberOfYaml(const QString &text)
{
    static const QRegularExpression inOtherBase(uR"(\A(?:\+|(-))?0([xob])([\da-fA-F_]+)\z)"_s),
        decimal(uR"(\A(?:\+|(-))?(?=\.?\d)(|0|[1-9]\d*|[1-9]\d{0,2}(?:_\d{3})+)(?:\.|(\.\d+))?([eE][-+]?\d+)?\z)"_s);
    if (const auto parts = decimal.match(text); parts.hasMatch())
        return parts.captured(1) + parts.captured(2).remove(u'_').rightJustified(1, u'0') + parts.captured(3) + parts.captured(4);
    const auto parts = inOtherBase.match(text);
    const int base = parts.captured(2) == u'x' ? 16 : parts.captured(2) == u'o' ? 8 : 2;
    bool isNumber = false;
    const qulonglong number = parts.captured(3).remove(u'_').toULongLong(&isNumber, base);
    return isNumber ? QString(parts.captured(1) + QString::number(number)) : QString();
}

/// The mappings that @p node merges in, of which the first takes precedence. As in Prometheus, that is the one of the last `<<`.
std::vector<const YamlNode *> mergedYamlOf(const YamlNode &node)
{
    std::vector<const YamlNode *> merged;
    for (std::size_t i = 0; i + 1 < node.children.size(); i += 2) {
        const YamlNode *value = node.children[i + 1];
        if (node.children[i]->text == "<<" && value->kind == YamlNode::Kind::List)
            merged.insert(merged.end(), value->children.rbegin(), value->children.rend());
        else if (node.children[i]->text == "<<")
            merged.push_back(value);
    }
    std::ranges::reverse(merged);
    return merged;
}

/// @p visits bounds the search: aliases can merge a mapping into itself.
const YamlNode *yamlMember(const YamlNode &node, const char *key, int &visits)
{
    if (node.kind != YamlNode::Kind::Mapping || --visits < 0)
        return nullptr;
    if (const YamlNode *exact = findYamlKey(node, [key](const std::string &name) { return name == key; }))
        return exact;
    if (const YamlNode *alike = findYamlKey(node, [key](const std::string &name) { return qstricmp(name.c_str(), key) == 0; }))
        return alike;
    for (const YamlNode *each : mergedYamlOf(node)) {
        if (const YamlNode *found = yamlMember(*each, key, visits))
            return found;
    }
    return nullptr;
}

using YamlMembers = std::vector<std::pair<const YamlNode *, const YamlNode *>>; // key and value

/// Adds the entries of the mapping @p node whose keys are not in @p taken. Then adds the entries that it merges in.
void addYamlMembers(YamlMembers &members, std::set<std::string_view> &taken, const YamlNode &node, int &visits)
{
    if (node.kind != YamlNode::Kind::Mapping || --visits < 0)
        return;
    const std::size_t first = members.size();
    for (std::size_t i = 0; i + 1 < node.children.size(); i += 2) {
        const std::string &key = node.children[i]->text;
        if ((key != "<<" || node.children[i + 1]->kind == YamlNode::Kind::Scalar) && !taken.contains(key))
            members.emplace_back(node.children[i], node.children[i + 1]);
    }
    for (std::size_t i = first; i < members.size(); ++i)
        taken.insert(members[i].first->text);
    for (const YamlNode *each : mergedYamlOf(node))
        addYamlMembers(members, taken, *each, visits);
}

YamlMembers yamlMembersOf(const YamlNode &node)
{
    YamlMembers all;
    std::set<std::string_view> taken;
    int visits = 64;
    addYamlMembers(all, taken, node, visits);
    return all;
}

QString yamlFieldOf(const QString &parent, const QString &key)
{
    return (parent.isEmpty() ? QString() : parent + u'.') + key.left(200);
}

/// Subtracts the size of @p node, with aliases expanded, from @p remaining.
bool fitsWrittenOut(const YamlNode &node, int levels, qint64 &remaining)
{
    constexpr qint64 perValue = 16;
    remaining -= perValue + std::ssize(node.text);
    if (remaining < 0 || levels < 0)
        return false;
    return std::ranges::all_of(node.children, [&](const YamlNode *each) { return fitsWrittenOut(*each, levels - 1, remaining); });
}

/// The end of the document that starts at @p begin. YAML::LoadAll() loops forever on some inputs.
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
    enum class Scalars { Typed, Exact, Textual };

    QString path; // empty for text from a request
    QMap<QString, QString> environment;
    Dollars dollars = Dollars::Expanded;
    Scalars scalars = Scalars::Typed;
    std::shared_ptr<YamlTree> tree{};
};

YamlValue::YamlValue(std::shared_ptr<const Document> document, const YamlNode &node, QString field)
    : m_document(std::move(document)), m_node(&node), m_field(std::move(field))
{}

Result<YamlValue> YamlValue::parseFile(const QString &path, const QMap<QString, QString> &environment)
{
    return parseDocuments(path, environment).map([&](const std::vector<YamlValue> &all) {
        return all.empty() ? YamlValue(std::make_shared<const Document>(Document{path, environment}), absentYamlNode, {}) : all.front();
    });
}

Result<std::vector<YamlValue>> YamlValue::parseDocuments(const QString &path, const QMap<QString, QString> &environment)
{
    return readCommentedFile(path, 4).and_then([&](const std::string &text) { return parseAll(text, {path, environment}); });
}

Result<std::vector<YamlValue>> YamlValue::parseSent(const std::string &text)
{
    constexpr int levels = 64;
    qint64 remaining = 10 * std::ssize(text) + (4 << 20);
    auto all = parseAll(text, {{}, {}, Document::Dollars::Verbatim});
    if (all && !std::ranges::all_of(*all, [&](const YamlValue &each) { return fitsWrittenOut(*each.m_node, levels, remaining); }))
        return fail(ErrorCode::InvalidInput,
                    userText("yaml.tooComplex",
                             u"the file is nested more than 64 levels deep, or its aliases expand it to more than ten times its size"_s));
    return all;
}

Result<std::vector<YamlValue>> YamlValue::parseAll(const std::string &text, Document document)
{
    document.tree =
        std::make_shared<YamlTree>(MemoryBudget(document.path.isEmpty() ? MemoryBudget::Owner::Request : MemoryBudget::Owner::Node));
    const auto shared = std::make_shared<const Document>(document);
    std::vector<YamlValue> all;
    int firstLine = 1;
    for (std::size_t begin = 0, end = 0; begin < text.size(); begin = end) {
        end = endOfYamlDocument(text, begin);
        try {
            const std::string_view part = std::string_view(text).substr(begin, end - begin);
            const auto node = document.tree->parse(part, firstLine);
            firstLine += static_cast<int>(std::ranges::count(part, '\n'));
            if (!node)
                return fail(node.error().code, (document.path.isEmpty() ? QString() : document.path + u": "_s) + node.error().detail,
                            node.error().messageId);
            if ((*node)->kind != YamlNode::Kind::Null)
                all.push_back({shared, **node, {}});
        } catch (const YamlSyntaxError &error) {
            return fail(ErrorCode::InvalidInput,
                        document.path.isEmpty()
                            ? userText("templates.errorAtLine", u"%1line %2: %3"_s, QString(), error.line, error.reason)
                            : userText("yaml.errorAtLine", u"%1 line %2: %3"_s, document.path, error.line, error.reason));
        }
    }
    document.tree->finish();
    return all;
}

bool YamlValue::isMapping() const
{
    return m_node->kind == YamlNode::Kind::Mapping;
}

bool YamlValue::isList() const
{
    return m_node->kind == YamlNode::Kind::List;
}

tl::unexpected<Error> YamlValue::failExpecting(const UserText &what) const
{
    return failExpecting(what, u"\"%1\""_s.arg(QString::fromStdString(m_node->text)));
}

tl::unexpected<Error> YamlValue::failExpecting(const UserText &what, const UserText &ifScalar) const
{
    const UserText got = m_node->kind == YamlNode::Kind::Scalar ? ifScalar
                         : isMapping()                          ? userText("expected.mapping", u"a mapping"_s)
                         : isList()                             ? userText("expected.list", u"a list"_s)
                                                                : userText("expected.nothing", u"nothing"_s);
    const QString file = m_document->path.isEmpty() ? QString() : m_document->path + u": "_s;
    return fail(ErrorCode::InvalidInput,
                m_field.isEmpty() ? userText("yaml.invalidRoot", u"%1the file: expected %2, got %3"_s, file, what, got)
                                  : withLabel(file + m_field, userText("validation.expectedGot", u"expected %1, got %2"_s, what, got)));
}

tl::unexpected<Error> YamlValue::failWith(const UserText &problem) const
{
    const QString file = m_document->path.isEmpty() ? QString() : m_document->path + u": "_s;
    return fail(ErrorCode::InvalidInput, withLabel(file + m_field, UnreadKey{.line = m_node->line}.withDetails(problem)));
}

UserText YamlValue::withLine(const UserText &problem) const
{
    static const QRegularExpression hasLine(uR"(\bline \d)"_s), path(uR"((?<=^|: )[\w.\[\]]+(?=: ))"_s), separator(uR"([.\[\]])"_s);
    if (problem.contains(hasLine))
        return problem;
    const YamlNode *place = m_node; // operator[] would record a misspelt key as known
    for (const QRegularExpressionMatch &match : path.globalMatch(problem)) {
        const QString named = match.captured();
        for (const QString &step : named.mid(named.startsWith(m_field + u'.') ? m_field.size() : 0).split(separator, Qt::SkipEmptyParts)) {
            const std::vector<const YamlNode *> &children = place->children;
            const auto key = std::ranges::find(children, step.toStdString(), &YamlNode::text);
            if (place->kind == YamlNode::Kind::List && step.toULongLong() < children.size())
                place = children[step.toULongLong()];
            else if (key != children.end() && key + 1 != children.end())
                place = key[1];
        }
    }
    for (int depth = 0; depth < 3 && !place->children.empty(); ++depth) // a list may contain itself
        place = place->children.front();
    return UnreadKey{.line = place->line}.withDetails(problem);
}

void YamlValue::warn(const UserText &problem) const
{
    if (m_document->tree->warnings.size() < YamlTree::maxWarnings)
        m_document->tree->warnings.try_emplace(m_field, UnreadKey{.line = m_node->line}.withDetails(problem));
}

void YamlValue::warnOfYesAndNo(int levels) const
{
    static const QStringList words{u"yes"_s, u"no"_s, u"on"_s, u"off"_s};
    for (const auto &[name, value] : levels > 0 ? members() : decltype(members())()) {
        const std::string &word = value.m_node->text;
        if (!value.m_node->isQuoted && word.size() <= 3 && words.contains(fromUtf8(word), Qt::CaseInsensitive))
            value.warn(userText("yaml.booleanWord", u"%1 is read as text: write true or false, or put it in quotes"_s, word));
        value.warnOfYesAndNo(levels - 1);
    }
}

std::map<QString, UserText> YamlValue::takeWarnings() const
{
    return m_document->tree ? std::exchange(m_document->tree->warnings, {}) : std::map<QString, UserText>();
}

bool YamlValue::exists() const
{
    return m_node->kind != YamlNode::Kind::Null;
}

YamlValue YamlValue::operator[](const char *key) const
{
    int visits = 64;
    if (isMapping())
        m_document->tree->recordKey(*m_node, key);
    const YamlNode *found = yamlMember(*m_node, key, visits);
    return {m_document, found ? *found : absentYamlNode, yamlFieldOf(m_field, QString::fromLatin1(key))};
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
    document.scalars = Document::Scalars::Textual;
    return {std::make_shared<const Document>(std::move(document)), *m_node, m_field};
}

YamlValue YamlValue::exact() const
{
    Document document = *m_document;
    document.scalars = Document::Scalars::Exact;
    return {std::make_shared<const Document>(std::move(document)), *m_node, m_field};
}

std::vector<YamlValue> YamlValue::elements() const
{
    std::vector<YamlValue> values;
    if (!isList())
        return values;
    for (const YamlNode *each : m_node->children)
        values.push_back({m_document, *each, u"%1[%2]"_s.arg(m_field).arg(values.size())});
    return values;
}

std::vector<std::pair<QString, YamlValue>> YamlValue::members() const
{
    std::vector<std::pair<QString, YamlValue>> values;
    for (const auto &[key, node] : yamlMembersOf(*m_node))
        values.emplace_back(fromUtf8(key->text), YamlValue{m_document, *node, yamlFieldOf(m_field, fromUtf8(key->text))}).second.m_key =
            key;
    return values;
}

Result<std::vector<YamlValue>> YamlValue::list() const
{
    if (exists() && !isList())
        return failExpecting(userText("expected.list", u"a list"_s));
    return elements();
}

Result<std::vector<std::pair<QString, YamlValue>>> YamlValue::mapping() const
{
    // The value is not shown, because "password:secret" without a space is a string.
    if (exists() && !isMapping())
        return failExpecting(userText("expected.mapping", u"a mapping"_s), userText("expected.string", u"a string"_s));
    return members();
}

Result<std::string> YamlValue::scalar() const
{
    if (m_document->dollars == Document::Dollars::Unescaped)
        return QByteArray::fromStdString(m_node->text).replace("$$", "$").toStdString();
    if (m_document->dollars == Document::Dollars::Verbatim)
        return m_node->text;
    auto expanded = withReferences(QString::fromStdString(m_node->text), m_document->environment);
    if (!expanded)
        return fail(ErrorCode::InvalidInput, withLabel(m_document->path, withLabel(m_field, expanded.error().detail)));
    return expanded->toStdString();
}

Result<QString> YamlValue::text(const QString &fallback) const
{
    if (!exists())
        return fallback;
    if (m_node->kind != YamlNode::Kind::Scalar)
        return failExpecting(userText("expected.string", u"a string"_s));
    return scalar().map([](const std::string &text) { return QString::fromStdString(text); });
}

Result<QString> YamlValue::templateText() const
{
    const auto plain = text(); // its errors name the field
    if (!plain || m_document->dollars != Document::Dollars::Expanded)
        return plain;
    const QString written = TRY(verbatim().text());
    return withReferences(written, m_document->environment, ReferringText::Template);
}

QStringList YamlValue::unsetVariables(bool isTemplate) const
{
    QStringList unset;
    const ReferringText kind = isTemplate ? ReferringText::Template : ReferringText::Plain;
    if (m_document->dollars == Document::Dollars::Expanded && m_node->text.contains('$'))
        static_cast<void>(withReferences(fromUtf8(m_node->text), m_document->environment, kind, &unset)); // text() reports a failure
    return unset;
}

Result<bool> YamlValue::boolean(bool fallback) const
{
    if (!exists())
        return fallback;
    const auto value = TRY(text());
    static const QStringList yes{u"true"_s, u"yes"_s, u"on"_s}, no{u"false"_s, u"no"_s, u"off"_s};
    const QString word = value.toLower();
    if (!yes.contains(word) && !no.contains(word))
        return failExpecting(userText("expected.boolean", u"true or false"_s));
    return yes.contains(word);
}

Result<qint64> YamlValue::integer(qint64 fallback) const
{
    if (!exists())
        return fallback;
    const auto value = TRY(text());
    bool isNumber = false;
    const QString respelt = jsonNumberOfYaml(value);
    const qint64 number = (respelt.isEmpty() ? value : respelt).toLongLong(&isNumber);
    return isNumber ? Result<qint64>(number) : Result<qint64>(failExpecting(userText("expected.integer", u"a whole number"_s)));
}

Result<std::string> YamlValue::json(std::size_t largest) const
{
    std::string out;
    return writeJson(out, 0, largest).map([&] { return std::move(out); });
}

Result<void> YamlValue::writeScalar(std::string &out) const
{
    const auto value = TRY(scalar());
    const QString text = QString::fromStdString(value);
    static const QStringList truths{u"true"_s, u"True"_s, u"TRUE"_s, u"false"_s, u"False"_s, u"FALSE"_s};
    const bool isQuoted = m_document->scalars == Document::Scalars::Textual || m_node->isQuoted;
    const auto keepsSpelling = [&] {
        const auto parsed = JsonDocument::parse(value);
        return parsed && parsed->root().json() == value;
    };
    const std::string number = isQuoted ? "" : jsonNumberOfYaml(text).toStdString();
    const bool isRespeltVariable = number != value && value != m_node->text; // its value is not YAML
    if (!number.empty() && !isRespeltVariable && (m_document->scalars == Document::Scalars::Typed || keepsSpelling()))
        out += number; // as text, so long ids keep all their digits
    else if (!isQuoted && truths.contains(text))
        out += text.toLower().toStdString();
    else
        JsonWriter(out).value(value);
    return {};
}

Result<void> YamlValue::writeJson(std::string &out, int depth, std::size_t largest) const
{
    constexpr int maxDepth = 64;
    if (out.size() > largest || depth > maxDepth) // aliases can expand a small file into a large value
        return failExpecting(userText("expected.yamlLimits", u"at most %1 MiB and 64 levels"_s, largest >> 20));
    if (!exists()) {
        out += "null";
    } else if (m_node->kind == YamlNode::Kind::Scalar) {
        return writeScalar(out);
    } else {
        const bool isMap = isMapping();
        out += isMap ? '{' : '[';
        const YamlMembers fields = yamlMembersOf(*m_node);
        for (std::size_t i = 0; i < (isMap ? fields.size() : m_node->children.size()); ++i) {
            out += i == 0 ? "" : ",";
            const QString key = isMap ? fromUtf8(fields[i].first->text) : QString();
            if (isMap) {
                JsonWriter(out).value(key);
                out += ':';
            }
            const YamlValue value = isMap ? YamlValue(m_document, *fields[i].second, yamlFieldOf(m_field, key))
                                          : YamlValue(m_document, *m_node->children[i], u"%1[%2]"_s.arg(m_field).arg(i));
            TRY(value.writeJson(out, depth + 1, largest));
        }
        out += isMap ? '}' : ']';
    }
    return {};
}

void YamlValue::accept(std::string_view keys) const
{
    for (std::string_view key; isMapping() && !keys.empty(); keys.remove_prefix(std::min(keys.size(), key.size() + 1))) {
        key = keys.substr(0, keys.find(' '));
        m_document->tree->recordKey(*m_node, key);
    }
}

UnreadKey YamlValue::asUnread(const QStringList &known) const
{
    return m_key ? UnreadKey{m_field, m_key->line, nearestName(fromUtf8(m_key->text), known)} : UnreadKey{m_field};
}

void YamlValue::addUnreadKeys(std::vector<UnreadKey> &found, std::set<const YamlNode *> &seen, int levels) const
{
    using enum UnreadKey::Cause;
    constexpr std::size_t maxFound = 100;
    if (levels < 0 || (m_node->hasAnchor && !seen.insert(m_node).second))
        return;
    for (const YamlValue &element : elements())
        element.addUnreadKeys(found, seen, levels - 1);
    const QStringList known = isMapping() ? m_document->tree->recordedKeys(*m_node) : QStringList();
    const bool isRequest = m_document->path.isEmpty(); // may be JSON, where {"a:b": null} is no mistake
    std::set<QString> written;
    for (const auto &[name, value] : known.isEmpty() && isRequest ? decltype(members())() : members()) {
        if (found.size() >= maxFound)
            return;
        const int line = value.m_key->line;
        if (!value.exists() && name.contains(u':')) // {password:secret} is one key, and its second half must not be shown
            found.push_back({.field = yamlFieldOf(m_field, name.section(u':', 0, 0)), .line = line, .cause = NoSpaceAfterColon});
        else if (known.isEmpty())
            continue;
        else if (!written.insert(name.toLower()).second)
            found.push_back({.field = value.m_field, .line = line, .cause = Repeated});
        else if (known.contains(name, Qt::CaseInsensitive))
            value.addUnreadKeys(found, seen, levels - 1);
        else if (UnreadKey key = value.asUnread(known); !value.m_node->hasAnchor || !key.nearest.isEmpty()) // or it only holds anchors
            found.push_back(std::move(key));
    }
}

std::vector<UnreadKey> YamlValue::unreadKeys(int levels) const
{
    std::vector<UnreadKey> found;
    std::set<const YamlNode *> seen;
    addUnreadKeys(found, seen, levels);
    return found;
}

UserText UnreadKey::text() const
{
    if (cause == Cause::NoSpaceAfterColon)
        return withDetails(userText("yaml.noSpaceAfterColon", u"this key has no value, because its colon is not followed by a space"_s));
    return withDetails(cause == Cause::Repeated ? userText("yaml.repeatedKey", u"this key is written twice, and only one value is used"_s)
                                                : userText("yaml.unknownKey", u"this key is unknown and has no effect"_s));
}

UserText UnreadKey::withDetails(const UserText &problem) const
{
    const UserText located = line > 0 ? userText("yaml.withLine", u"%1 (line %2)"_s, problem, line) : problem;
    return nearest.isEmpty() ? located : userText("yaml.didYouMean", u"%1; did you mean %2?"_s, located, nearest);
}

} // namespace mdash
