#include "models/dashboardtext.h"

#include "base/json.h"
#include "panels/upgrade/dashboardfile.h"

#include <QCoreApplication>
#include <QJsonDocument>
#include <QRegularExpression>
#include <QUrl>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct FileTexts
{
    Q_DECLARE_TR_FUNCTIONS(DashboardFiles)
};

QString syntaxText(QJsonParseError::ParseError error)
{
    switch (error) {
    case QJsonParseError::UnterminatedObject: return FileTexts::tr("Expected a comma, a name in quotation marks, or }.");
    case QJsonParseError::UnterminatedArray:
    case QJsonParseError::MissingValueSeparator: return FileTexts::tr("Expected a comma or ].");
    case QJsonParseError::MissingNameSeparator: return FileTexts::tr("Expected a colon after the name.");
    case QJsonParseError::MissingObject: return FileTexts::tr("Remove the comma before the closing bracket.");
    case QJsonParseError::UnterminatedString: return FileTexts::tr("Expected a closing quotation mark.");
    case QJsonParseError::GarbageAtEnd: return FileTexts::tr("Unexpected text after the last bracket.");
    default: return FileTexts::tr("Expected a JSON value.");
    }
}

/// Returns the line of an unterminated string, or 0. Qt's parser allows line breaks in strings, so it reports a missing quote too late.
int lineWithOpenText(const QByteArray &json)
{
    int line = 1;
    bool isText = false;
    for (qsizetype i = 0; i < json.size(); ++i) {
        if (json[i] == '\n' && isText)
            return line;
        line += json[i] == '\n' ? 1 : 0;
        isText = isText != (json[i] == '"');
        i += isText && json[i] == '\\' ? 1 : 0;
    }
    return 0;
}

int lineOfTopMember(const QByteArray &json, const QByteArray &name)
{
    return static_cast<int>(json.left(json.indexOf("\n  \"" + name + '"') + 1).count('\n')) + 1;
}

} // namespace

QString dashboardPath(const QString &uid)
{
    return u"/api/dashboards/uid/"_s + QString::fromLatin1(QUrl::toPercentEncoding(uid));
}

QString storedDashboardPath(const QString &uid, int version)
{
    return dashboardPath(uid) + (version > 0 ? u"/versions/%1"_s.arg(version) : QString()) + "?apiVersion=stored"_L1;
}

std::string jsonText(const QString &text)
{
    std::string json;
    JsonWriter(json).value(text);
    return json;
}

std::string withLines(std::string_view json)
{
    std::string text;
    std::size_t depth = 0;
    const auto newLine = [&] { text.append("\n").append(2 * depth, ' '); };
    bool isText = false;
    for (std::size_t i = 0; i < json.size(); ++i) {
        const char character = json[i];
        if (isText || character == '"') {
            text += character;
            if (character == '\\')
                text += json[++i];
            else if (character == '"')
                isText = !isText;
            continue;
        }
        const bool opens = character == '{' || character == '[', closes = character == '}' || character == ']';
        const bool isEmpty = closes && (json[i - 1] == '{' || json[i - 1] == '[');
        if (closes)
            --depth;
        if (closes && !isEmpty)
            newLine();
        text += character;
        if (opens)
            ++depth;
        if (character == ',' || (opens && json[i + 1] != '}' && json[i + 1] != ']'))
            newLine();
        else if (character == ':')
            text += ' ';
    }
    return text + '\n';
}

std::string portableText(const JsonValue &dashboard)
{
    std::string text;
    JsonWriter json(text);
    json.beginObject();
    for (const auto &[name, value] : dashboard.members()) {
        if (name != "version")
            json.rawMember(name, name == "id" ? "null" : value.json());
    }
    json.endObject();
    return withLines(text);
}

QString safeNameOf(const QString &title)
{
    constexpr qsizetype maxBytes = 180; // file systems allow 255, and a UID takes up to 40
    static const QRegularExpression edges(u"^[. ]+|[. ]+$"_s);
    static const QRegularExpression device(u"^(con|prn|aux|nul|com\\d|lpt\\d)($|[.])"_s, QRegularExpression::CaseInsensitiveOption);
    QString name;
    for (const QChar character : title.simplified().left(100))
        name += character.unicode() < 32 || u"/\\:*?\"<>|"_s.contains(character) ? u'-' : character;
    while (name.toUtf8().size() > maxBytes || (!name.isEmpty() && name.back().isHighSurrogate()))
        name.chop(1);
    name.remove(edges);
    return name.isEmpty() || name.contains(device) ? u'_' + name : name;
}

QString fileNameOf(const QString &title, const QString &uid)
{
    return u"%1 (%2).json"_s.arg(safeNameOf(title), safeNameOf(uid));
}

std::optional<TextProblem> problemOfDraft(const QByteArray &text, const QString &uid)
{
    if (const int line = lineWithOpenText(text))
        return TextProblem{line, syntaxText(QJsonParseError::UnterminatedString)};
    QJsonParseError syntax;
    QJsonDocument::fromJson(text, &syntax);
    if (syntax.error != QJsonParseError::NoError)
        return TextProblem{static_cast<int>(text.left(syntax.offset).count('\n')) + 1, syntaxText(syntax.error)};
    const auto flat = dashboardInFile(text.toStdString()).and_then([](const std::string &json) { return JsonDocument::parse(json); });
    if (!flat)
        return TextProblem{1, flat.error().detail};
    if (flat->root()["title"].text().trimmed().isEmpty())
        return TextProblem{lineOfTopMember(text, "title"), FileTexts::tr("Expected a dashboard with a title.")};
    if (const QString named = flat->root()["uid"].text(); !named.isEmpty() && named != uid)
        return TextProblem{lineOfTopMember(text, "uid"),
                           FileTexts::tr("uid is %1, expected %2. To create another dashboard, import a file.").arg(named.left(60), uid)};
    return std::nullopt;
}

} // namespace mdash::console
