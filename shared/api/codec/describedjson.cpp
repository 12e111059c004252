#include "api/codec/describedjson.h"

#include "base/commontexts.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

QString JsonPath::text() const
{
    const QString before = outer ? outer->text() : QString();
    if (index >= 0)
        return u"%1[%2]"_s.arg(before).arg(index);
    const QString own = QString::fromUtf8(name.data(), static_cast<qsizetype>(name.size()));
    return before.isEmpty() ? own : before + u'.' + own;
}

void DescribedReader::reject(const JsonPath &path, const UserText &expected, const JsonValue &from)
{
    if (!m_problem.isEmpty())
        return;
    const QString where = path.text();
    m_problem = where.isEmpty()
                    ? userText("json.wrongBodyType", u"request body: expected %1, got %2"_s, expected, shownValue(path.name, from))
                    : withLabel(where, userText("validation.expectedGot", u"expected %1, got %2"_s, expected, shownValue(path.name, from)));
}

void DescribedReader::readText(const JsonValue &from, const JsonPath &path, QString &into)
{
    into = from.text();
    if (!from.isString())
        reject(path, userText("expected.string", u"a string"_s), from);
    else if (m_nul == Nul::Rejected && into.contains(QChar(u'\0')))
        reject(path, userText("expected.stringWithoutNul", u"a string without NUL characters"_s), from);
}

void DescribedReader::readText(const JsonValue &from, const JsonPath &path, std::string &into)
{
    into = from.string();
    if (!from.isString())
        reject(path, userText("expected.string", u"a string"_s), from);
    else if (m_nul == Nul::Rejected && into.find('\0') != std::string::npos)
        reject(path, userText("expected.stringWithoutNul", u"a string without NUL characters"_s), from);
}

void DescribedReader::readText(const JsonValue &from, const JsonPath &path, Secret &into)
{
    if (!from.isString() && m_problem.isEmpty())
        m_problem = withLabel(path.text(), userText("validation.stringRequired", u"expected a string"_s)); // never quote a secret's value
    const std::string_view text = from.string();
    into = Secret(QByteArray(text.data(), static_cast<qsizetype>(text.size())));
}

void DescribedReader::readDrawn(const JsonValue &from, const JsonPath &path, std::vector<double> &into)
{
    into.clear();
    if (!isList(from, path))
        return;
    for (qsizetype index = 0; const JsonValue &value : from.elements()) {
        double number = std::numeric_limits<double>::quiet_NaN();
        if (!value.isNull())
            readNumber(value, {&path, {}, index}, number);
        into.push_back(number);
        ++index;
    }
}

void DescribedReader::readNumber(const JsonValue &from, const JsonPath &path, double &into)
{
    into = from.number();
    if (!from.isNumber())
        reject(path, userText("expected.number", u"a number"_s), from);
}

qint64 DescribedReader::readInteger(const JsonValue &from, const JsonPath &path, qint64 minimum, qint64 greatest)
{
    const qint64 number = from.integer();
    if (!from.isNumber() || (number == 0 && from.number() != 0.0))
        reject(path, userText("expected.integer", u"a whole number"_s), from);
    else if (number < minimum || number > greatest)
        reject(path, userText("expected.integerInRange", u"a whole number from %1 to %2"_s, minimum, greatest), from);
    else
        return number;
    return 0;
}

void DescribedReader::readBoolean(const JsonValue &from, const JsonPath &path, bool &into)
{
    into = from.boolean();
    if (!from.isBool())
        reject(path, userText("expected.boolean", u"true or false"_s), from);
}

bool DescribedReader::isList(const JsonValue &from, const JsonPath &path)
{
    if (!from.isArray())
        reject(path, userText("expected.list", u"a list"_s), from);
    return from.isArray();
}

bool DescribedReader::isObject(const JsonValue &from, const JsonPath &path)
{
    if (!from.isObject())
        reject(path, userText("expected.object", u"an object"_s), from);
    return from.isObject();
}

void DescribedReader::checkChoice(const JsonValue &from, const JsonPath &path, std::string_view choices)
{
    const QStringList all = QString::fromUtf8(choices.data(), static_cast<qsizetype>(choices.size())).split(u'|');
    if (!from.isString() || !all.contains(from.text()))
        reject(path, all.size() == 1 ? UserText(all.front()) : userText("expected.oneOf", u"one of %1"_s, all.join(u", "_s)), from);
}

tl::unexpected<Error> malformedResponse(const UserText &reason)
{
    return fail(ErrorCode::BadGateway, userText("json.unexpectedResponse", u"Unexpected response: %1"_s, reason), u"answer.malformed"_s);
}

} // namespace mdash
