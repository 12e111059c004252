#include "api/codec/bodyreader.h"

#include "base/commontexts.h"
#include "base/urlcredentials.h"

#include <cmath>
#include <limits>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

QString toText(std::string_view utf8)
{
    return QString::fromUtf8(utf8.data(), static_cast<qsizetype>(utf8.size()));
}

/// Grafana's names of objects with secrets. A string in their place is probably one of those secrets.
bool holdsSecrets(std::string_view name)
{
    return name == "secureJsonData" || name == "secureSettings" || name == "settings";
}

} // namespace

UserText shownValue(std::string_view name, const JsonValue &value)
{
    constexpr qsizetype longest = 60;
    if (value.isNull())
        return value.exists() ? UserText(u"null"_s) : userText("expected.nothing", u"nothing"_s);
    if (value.isObject())
        return userText("expected.object", u"an object"_s);
    if (value.isArray())
        return userText("expected.list", u"a list"_s);
    if (isCredentialName(name) || holdsSecrets(name))
        return userText("expected.somethingElse", u"something else"_s);
    const QString text = toText(value.json());
    return text.size() > longest ? text.left(longest) + u'…' : text;
}

std::optional<double> asNumber(const JsonValue &value)
{
    if (value.isNumber())
        return value.number();
    bool isNumber = false;
    const double number = value.text().toDouble(&isNumber);
    return isNumber && std::isfinite(number) ? std::optional(number) : std::nullopt;
}

std::optional<bool> asBoolean(const JsonValue &value)
{
    if (value.isBool())
        return value.boolean();
    const QString text = value.text().trimmed().toLower();
    return text == "true"_L1 || text == "false"_L1 ? std::optional(text == "true"_L1) : std::nullopt;
}

std::optional<QString> asText(const JsonValue &value)
{
    if (value.isString())
        return value.text();
    return value.isNumber() || value.isBool() ? std::optional(toText(value.json())) : std::nullopt;
}

BodyReader::BodyReader(JsonValue object, QString place, Types types) : m_object(object), m_place(std::move(place)), m_types(types)
{
    if (!object.isObject())
        m_problem = m_place.isEmpty()
                        ? userText("json.bodyNotObject", u"request body: expected an object, got %1"_s, shownValue({}, object))
                        : withLabel(m_place, userText("validation.notObject", u"expected an object, got %1"_s, shownValue({}, object)));
}

void BodyReader::note(std::string_view name, const UserText &problem)
{
    if (m_problem.isEmpty())
        m_problem = withLabel(m_place.isEmpty() ? toText(name) : m_place + u'.' + toText(name), problem);
}

void BodyReader::refuse(std::string_view name, const UserText &expected)
{
    note(name, userText("validation.expectedGot", u"expected %1, got %2"_s, expected, shownValue(name, m_object.member(name))));
}

std::optional<QString> BodyReader::optionalText(std::string_view name)
{
    const JsonValue value = m_object.member(name);
    if (value.isNull())
        return std::nullopt;
    const std::optional<QString> text = value.isString() || m_types == Types::Converted ? asText(value) : std::nullopt;
    if (!text)
        refuse(name, userText("expected.string", u"a string"_s));
    else if (text->contains(QChar(u'\0')))
        refuse(name, userText("expected.stringWithoutNul", u"a string without NUL characters"_s));
    return text.value_or(QString());
}

QString BodyReader::requiredText(std::string_view name)
{
    const QString text = this->text(name).trimmed();
    if (text.isEmpty())
        refuse(name, userText("expected.nonEmptyString", u"a non-empty string"_s));
    return text;
}

Secret BodyReader::secret(std::string_view name)
{
    const JsonValue value = m_object.member(name);
    if (!value.isNull() && !value.isString())
        note(name, userText("validation.stringRequired", u"expected a string"_s));
    const std::string_view text = value.string();
    return Secret(QByteArray(text.data(), static_cast<qsizetype>(text.size())));
}

std::optional<qint64> BodyReader::optionalInteger(std::string_view name)
{
    const JsonValue value = m_object.member(name);
    if (value.isNull())
        return std::nullopt;
    bool isWhole = value.isNumber() && (value.integer(0) != 0 || value.number() == 0.0);
    const qint64 number = value.isString() && m_types == Types::Converted ? value.text().toLongLong(&isWhole) : value.integer(0);
    if (!isWhole)
        refuse(name, userText("expected.integer", u"a whole number"_s));
    return number;
}

std::optional<double> BodyReader::optionalNumber(std::string_view name)
{
    const JsonValue value = m_object.member(name);
    if (value.isNull())
        return std::nullopt;
    const std::optional<double> number = value.isNumber() || m_types == Types::Converted ? asNumber(value) : std::nullopt;
    if (!number)
        refuse(name, userText("expected.number", u"a number"_s));
    return number.value_or(0);
}

qint64 BodyReader::requiredId(std::string_view name)
{
    const qint64 id = integer(name);
    if (id <= 0)
        refuse(name, userText("expected.positiveInteger", u"a positive whole number"_s));
    return id;
}

int BodyReader::version(std::string_view name)
{
    constexpr int greatest = std::numeric_limits<int>::max();
    const qint64 number = integer(name);
    if (number < 0 || number > greatest)
        refuse(name, userText("expected.integerUpTo", u"a whole number from 0 to %1"_s, greatest));
    return static_cast<int>(number);
}

std::optional<bool> BodyReader::optionalBoolean(std::string_view name)
{
    const JsonValue value = m_object.member(name);
    if (value.isNull())
        return std::nullopt;
    const std::optional<bool> truth = value.isBool() || m_types == Types::Converted ? asBoolean(value) : std::nullopt;
    if (!truth)
        refuse(name, userText("expected.boolean", u"true or false"_s));
    return truth.value_or(false);
}

JsonValue BodyReader::object(std::string_view name)
{
    const JsonValue value = m_object.member(name);
    if (value.isNull())
        return {};
    if (!value.isObject())
        refuse(name, userText("expected.object", u"an object"_s));
    return value;
}

JsonValue BodyReader::requiredObject(std::string_view name)
{
    const JsonValue value = m_object.member(name);
    if (!value.isObject())
        refuse(name, userText("expected.object", u"an object"_s));
    return value;
}

std::vector<JsonValue> BodyReader::elements(std::string_view name)
{
    const JsonValue value = m_object.member(name);
    if (!value.isNull() && !value.isArray())
        refuse(name, userText("expected.list", u"a list"_s));
    return value.elements();
}

QStringList BodyReader::texts(std::string_view name)
{
    QStringList all;
    for (const JsonValue &value : elements(name)) {
        const std::optional<QString> text = value.isString() || m_types == Types::Converted ? asText(value) : std::nullopt;
        if (!text)
            refuse(name, userText("expected.stringList", u"a list of strings"_s));
        all.append(text.value_or(QString()));
    }
    return all;
}

Result<void> BodyReader::done() const
{
    if (!m_problem.isEmpty())
        return badRequestData(m_problem);
    return {};
}

} // namespace mdash
