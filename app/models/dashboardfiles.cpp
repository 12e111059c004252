#include "models/dashboardfiles.h"

#include "api/describedjson.h"
#include "base/utf8.h"
#include "client/fileio.h"
#include "languages/servertexts.h"
#include "models/dashboardfolders.h"
#include "panels/schemav2/conversions.h"
#include "panels/upgrade/dashboardfile.h"
#include "panels/upgrade/dashboardforms.h"

#include <QCoreApplication>
#include <QDir>
#include <QLocale>
#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct ReadingTexts
{
    Q_DECLARE_TR_FUNCTIONS(DashboardFiles)
};

std::vector<DashboardInput> openInputsOf(const JsonValue &dashboard)
{
    std::vector<DashboardInput> inputs;
    for (const JsonValue &input : dashboard["__inputs"].elements()) {
        if (input["pluginId"].string() != "__expr__")
            inputs.push_back({input["name"].text(), input["type"].text(), input["pluginId"].text(), input["value"].text()});
    }
    if (dashboardFormOf(dashboard).isV2 && !dashboard["__inputs"].exists()) {
        for (const auto &[label, source] : v2::exportedSources(JsonTree(dashboard)))
            inputs.push_back({fromUtf8(label), u"datasource"_s, fromUtf8(source.type), {}});
    }
    return inputs;
}

DashboardFile readDashboardFile(const QFileInfo &place)
{
    constexpr qint64 maxBytes = 16 << 20;
    if (!place.isFile()) // reading a pipe would block forever
        return {.problem = ReadingTexts::tr("Not a file.")};
    if (place.size() > maxBytes)
        return {.problem =
                    ReadingTexts::tr("The file size is %1, expected at most 16 MiB.").arg(QLocale().formattedDataSize(place.size(), 1))};
    QFile file(place.filePath());
    if (!file.open(QIODevice::ReadOnly))
        return {.problem = file.errorString()};
    return dashboardFileOf(file.read(place.size()).toStdString());
}

std::optional<CreateFolderRequest> folderNoteIn(const QDir &directory)
{
    const QFileInfo place(directory.filePath(folderNoteName));
    if (!place.isFile())
        return std::nullopt;
    const auto note = readResponse<CreateFolderRequest>(readSmallFile(place.filePath()).value_or(QByteArray()).toStdString());
    return note && !note->title.trimmed().isEmpty() ? std::optional(*note) : std::nullopt;
}

struct FileWalk
{
    [[nodiscard]] bool exceedsLimits() const { return files.size() > 5'000 || bytes > (256u << 20) || directories > 20'000; }

    void addFile(const QFileInfo &place, const QString &name, const std::vector<CreateFolderRequest> &folders)
    {
        DashboardFile file = readDashboardFile(place);
        file.path = place.absoluteFilePath();
        file.name = name;
        file.folders = folders;
        bytes += file.text ? file.text->size() : 0;
        files.push_back(std::move(file));
    }
    void addDirectory(const QDir &directory, const QString &prefix, std::vector<CreateFolderRequest> folders)
    {
        ++directories;
        if (const auto note = folderNoteIn(directory); note || !prefix.isEmpty())
            folders.push_back(note.value_or(CreateFolderRequest{{}, directory.dirName(), {}}));
        for (const QFileInfo &each :
             directory.entryInfoList({u"*.json"_s}, QDir::Files | QDir::AllDirs | QDir::NoDotAndDotDot, QDir::Name)) {
            if (exceedsLimits())
                return;
            if (!each.isDir())
                addFile(each, prefix + each.fileName(), folders);
            else if (!each.isSymLink())
                addDirectory(QDir(each.filePath()), prefix + each.fileName() + u'/', folders);
        }
    }

    std::vector<DashboardFile> files;
    std::size_t bytes = 0, directories = 0;
};

} // namespace

DashboardFile dashboardFileOf(std::string_view bytes)
{
    static const QRegularExpression goodUid(QRegularExpression::anchoredPattern(u"[A-Za-z0-9_-]{0,40}"_s));
    const auto text = dashboardInFile(bytes);
    const auto document = text.and_then([](const std::string &json) { return JsonDocument::parse(json); });
    if (!text || !document)
        return {.problem = ReadingTexts::tr("Not a valid dashboard: %1").arg(serverText(document.error().detail))};
    const JsonValue dashboard = document->root();
    const QString title = dashboard["title"].text().trimmed(), uid = dashboard["uid"].text();
    if (title.isEmpty())
        return {.problem = ReadingTexts::tr("Expected a dashboard with a title.")};
    if (title.size() > 255)
        return {.problem = ReadingTexts::tr("The title has %1 characters, expected at most 255.").arg(title.size())};
    if (!uid.contains(goodUid))
        return {.problem = ReadingTexts::tr("uid is %1, expected at most 40 letters, digits, - and _.").arg(uid.left(60))};
    return {.title = title, .uid = uid, .text = std::make_shared<const std::string>(*text), .inputs = openInputsOf(dashboard)};
}

Result<std::vector<DashboardFile>> readDashboardFiles(const QStringList &paths)
{
    FileWalk walk;
    for (const QString &path : paths) {
        if (const QFileInfo place(path); place.isDir())
            walk.addDirectory(QDir(path), {}, {});
        else
            walk.addFile(place, place.fileName(), {});
        if (walk.exceedsLimits())
            return fail(ErrorCode::TooLarge,
                        ReadingTexts::tr("The import is too large: expected at most 5,000 files and 256 MiB in total."));
    }
    return std::move(walk.files);
}

} // namespace mdash::console
