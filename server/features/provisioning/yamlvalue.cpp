#include "features/provisioning/yamlvalue.h"

#include "base/json.h"
#include "base/textfile.h"
#include "features/provisioning/references.h"

#include <QRegularExpression>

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

} // namespace

struct YamlValue::Document
{
    QString path;
    QMap<QString, QString> environment;
    bool isVerbatim = false;
};

YamlValue::YamlValue(std::shared_ptr<const Document> document, const YAML::Node &node, QString field)
    : m_document(std::move(document)), m_node(std::make_shared<const YAML::Node>(node)), m_field(std::move(field))
{
}

Result<YamlValue> YamlValue::parseFile(const QString &path, const QMap<QString, QString> &environment)
{
    const auto text = readTextFile(path, 4, "#");
    if (!text)
        return tl::unexpected(text.error());
    try {
        const YAML::Node node = YAML::Load(*text);
        return YamlValue(std::make_shared<const Document>(Document{path, environment, false}), node, {});
    } catch (const YAML::Exception &error) {
        return fail(ErrorCode::InvalidInput,
                    u"%1 line %2: %3"_s.arg(path).arg(error.mark.line + 1).arg(QString::fromStdString(error.msg) + likelyCause(*text)));
    }
}

tl::unexpected<Error> YamlValue::failExpecting(const QString &what) const
{
    const QString got = m_node->IsScalar() ? u"\"%1\""_s.arg(QString::fromStdString(m_node->Scalar())) : m_node->IsMap() ? u"a mapping"_s
        : m_node->IsSequence() ? u"a list"_s : u"nothing"_s;
    return fail(ErrorCode::InvalidInput, u"%1: %2: expected %3, got %4"_s.arg(m_document->path, m_field.isEmpty() ? u"the file"_s : m_field, what, got));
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
    document.isVerbatim = true;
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
    for (const auto &each : *m_node) {
        const QString key = QString::fromStdString(each.first.IsScalar() ? each.first.Scalar() : std::string());
        values.emplace_back(key, YamlValue{m_document, each.second, m_field + u'.' + key});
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
    if (m_document->isVerbatim)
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

Result<std::string> YamlValue::json() const
{
    std::string out;
    return writeJson(out, 0).map([&] { return std::move(out); });
}

Result<void> YamlValue::writeScalar(std::string &out) const
{
    const auto value = scalar();
    if (!value)
        return tl::unexpected(value.error());
    const QString text = QString::fromStdString(*value);
    static const QRegularExpression jsonNumber(u"^-?(0|[1-9][0-9]*)(\\.[0-9]+)?([eE][-+]?[0-9]+)?$"_s);
    static const QStringList truths{u"true"_s, u"True"_s, u"TRUE"_s, u"false"_s, u"False"_s, u"FALSE"_s};
    const bool isQuoted = m_node->Tag() == "!";
    if (!isQuoted && jsonNumber.match(text).hasMatch())
        out += *value; // as it stands: long ids keep all their digits
    else if (!isQuoted && truths.contains(text))
        out += text.toLower().toStdString();
    else
        JsonWriter(out).value(*value);
    return {};
}

Result<void> YamlValue::writeJson(std::string &out, int depth) const
{
    constexpr std::size_t largest = 1 << 20; // aliases can make a small file a large value
    constexpr int deepest = 64;
    if (out.size() > largest || depth > deepest)
        return failExpecting(u"at most 1 MiB and 64 levels"_s);
    if (!exists()) {
        out += "null";
    } else if (m_node->IsScalar()) {
        return writeScalar(out);
    } else {
        const bool isMap = m_node->IsMap();
        out += isMap ? '{' : '[';
        bool first = true;
        const auto next = [&](const YamlValue &value) {
            return value.writeJson(out, depth + 1);
        };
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
