#include "models/dashboardtext.h"

#include "base/json.h"
#include "panels/upgrade/dashboardfile.h"

#include <QCoreApplication>

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct FileTexts
{
    Q_DECLARE_TR_FUNCTIONS(DashboardFiles)
};

QString sourceFor(const QString &type, const std::vector<DataSourceReport> &sources)
{
    const DataSourceReport *chosen = nullptr;
    for (const DataSourceReport &source : sources) {
        if (source.type == type && (!chosen || source.isDefault))
            chosen = &source;
    }
    return chosen ? chosen->uid : QString();
}

} // namespace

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

Result<std::string> fileTextOf(std::string_view answer)
{
    const auto document = JsonDocument::parse(answer);
    if (!document || !document->root()["dashboard"].isObject())
        return fail(ErrorCode::BadGateway, FileTexts::tr("The answer has no dashboard."));
    return withTopLevelMembers(document->root()["dashboard"].json(), {{"id", "null"}}).map([](const std::string &json) {
        return withLines(json);
    });
}

QString fileNameOf(const QString &title, const QString &uid)
{
    QString name;
    for (const QChar character : title.simplified())
        name += character.unicode() < 32 || u"/\\:*?\"<>|"_s.contains(character) ? u'-' : character;
    while (name.startsWith(u'.'))
        name.remove(0, 1);
    return u"%1 (%2).json"_s.arg(name.left(100).trimmed(), QString(uid).replace(u'/', u'-'));
}

Result<DashboardToImport> importOf(std::string_view fileText, const std::vector<DataSourceReport> &sources)
{
    const auto document = dashboardInFile(fileText).and_then([](const std::string &json) { return JsonDocument::parse(json); });
    if (!document)
        return fail(ErrorCode::InvalidInput, FileTexts::tr("It is no JSON: %1").arg(document.error().detail));
    const JsonValue dashboard = document->root();
    if (!dashboard["title"].isString())
        return fail(ErrorCode::InvalidInput, FileTexts::tr("Expected a dashboard with a title."));
    DashboardToImport wanted{.dashboard = {dashboard.json()}, .folderUid = {}, .inputs = {}};
    for (const JsonValue &input : dashboard["__inputs"].elements()) {
        const bool isSource = input["type"].string() == "datasource";
        wanted.inputs.push_back({input["name"].text(), input["type"].text(), input["pluginId"].text(),
                                 isSource ? sourceFor(input["pluginId"].text(), sources) : input["value"].text()});
    }
    return wanted;
}

} // namespace mdash::console
