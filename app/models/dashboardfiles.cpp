#include "models/dashboardfiles.h"

#include "api/codec/describedjson.h"
#include "base/try.h"
#include "base/utf8.h"
#include "languages/servertexts.h"
#include "models/dashboardfolders.h"
#include "models/dashboardtext.h"
#include "panels/queries/sourcereferences.h"
#include "panels/schemav2/conversions.h"
#include "panels/upgrade/dashboardfile.h"
#include "panels/upgrade/dashboardforms.h"

#include <QCoreApplication>
#include <QDir>
#include <QLocale>
#include <QRegularExpression>
#include <QUuid>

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

Result<std::string> readImportedFile(const QFileInfo &place)
{
    constexpr qint64 maxBytes = 16 << 20;
    if (!place.isFile()) // reading a pipe would block forever
        return fail(ErrorCode::InvalidInput, ReadingTexts::tr("Not a file."));
    if (place.size() > maxBytes)
        return fail(ErrorCode::TooLarge,
                    ReadingTexts::tr("The file size is %1, expected at most 16 MiB.").arg(QLocale().formattedDataSize(place.size(), 1)));
    QFile file(place.filePath());
    if (!file.open(QIODevice::ReadOnly))
        return fail(ErrorCode::InvalidInput, file.errorString());
    return file.read(place.size()).toStdString();
}

/// A directory and those above it.
struct WalkedDirectory
{
    QString prefix;
    std::vector<CreateFolderRequest> folders;
    ExportedAccess access{.usesDefaults = true}; // for a file without a companion file
};

class FileWalk
{
public:
    [[nodiscard]] bool exceedsLimits() const { return m_found.files.size() > 5'000 || m_bytes > (256u << 20) || m_directories > 20'000; }

    void addFile(const QFileInfo &place, const WalkedDirectory &directory)
    {
        const auto bytes = readImportedFile(place);
        DashboardFile file = bytes ? dashboardFileOf(*bytes) : DashboardFile{.problem = bytes.error().detail};
        file.access = directory.access;
        if (const auto added = file.uid.isEmpty() ? Result<void>() : addCompanion(place, file); !added)
            file = {.problem = added.error().detail};
        file.path = place.absoluteFilePath();
        file.name = directory.prefix + place.fileName();
        file.folders = directory.folders;
        m_bytes += file.text ? file.text->size() : 0;
        m_found.files.push_back(std::move(file));
    }

    void addDirectory(const QDir &directory, WalkedDirectory walked)
    {
        ++m_directories;
        const bool hasNote = directory.exists(folderNoteName);
        if (hasNote || !walked.prefix.isEmpty())
            enterFolder(directory, walked);
        const auto counts = [this] { return std::tuple(m_folders.size(), m_found.files.size(), m_parts.size()); };
        const auto before = counts();
        if (directory.exists(libraryPanelsName))
            addLibraryPanels(QFileInfo(directory.filePath(libraryPanelsName)), walked);
        for (const QFileInfo &each :
             directory.entryInfoList({u"*.json"_s}, QDir::Files | QDir::AllDirs | QDir::NoDotAndDotDot, QDir::Name)) {
            if (exceedsLimits())
                return;
            if (!each.isDir())
                addFile(each, walked);
            else if (!each.isSymLink())
                addDirectory(QDir(each.filePath()), {walked.prefix + each.fileName() + u'/', walked.folders, walked.access});
        }
        if (!hasNote && !walked.prefix.isEmpty() && counts() == before) // an unrelated directory
            m_folders.pop_back();
    }

    ImportFiles take()
    {
        for (const ExportedFolder &folder : m_folders)
            m_found.content.addFolder(folder);
        for (const auto &[writtenAt, part] : m_parts)
            m_found.content.addLibraryAndSources(part);
        for (const DashboardFile &file : m_found.files) {
            for (const SourceRef &source : file.sources)
                m_found.content.addSource(source);
        }
        return std::move(m_found);
    }

private:
    template<class Type>
    Result<Type> readExported(const QFileInfo &place)
    {
        m_found.isExport = true;
        return readImportedFile(place)
            .and_then([this](const std::string &text) {
                m_bytes += text.size();
                return JsonDocument::parse(text);
            })
            .and_then([](const JsonDocument &document) { return readBody<Type>(document.root()); })
            .map_error([&place](Error error) {
                error.detail = u"%1: %2"_s.arg(place.fileName(), serverText(error.detail));
                return error;
            });
    }

    /// The permissions of a folder are unknown if its file is damaged or does not list them.
    void enterFolder(const QDir &directory, WalkedDirectory &walked)
    {
        const QFileInfo note(directory.filePath(folderNoteName));
        ExportedFolder folder =
            note.exists() ? readExported<ExportedFolder>(note).value_or(ExportedFolder()) : ExportedFolder{walked.access};
        if (folder.title.trimmed().isEmpty())
            folder.title = directory.dirName();
        if (folder.uid.isEmpty() || !m_folderUids.insert(folder.uid).second)
            folder.uid = freshUid();
        folder.parentUid = walked.folders.empty() ? QString() : walked.folders.back().uid;
        walked.folders.push_back({folder.uid, folder.title, {}});
        walked.access = folder;
        if (walked.access.permissions) {
            for (ExportedGrant &grant : *walked.access.permissions)
                grant.isInherited = true;
        }
        m_folders.push_back(std::move(folder));
    }

    void addLibraryPanels(const QFileInfo &place, const WalkedDirectory &directory)
    {
        auto part = readExported<ContentExport>(place);
        if (!part)
            return m_found.files.push_back({.name = directory.prefix + place.fileName(), .problem = part.error().detail});
        m_parts.emplace(place.lastModified(), *std::move(part));
    }

    Result<void> addCompanion(const QFileInfo &place, DashboardFile &file)
    {
        const QFileInfo companion(place.dir().filePath(companionNameOf(file.uid)));
        ContentExport part = TRY(companion.exists() ? readExported<ContentExport>(companion) : ContentExport());
        if (const auto own = std::ranges::find(part.dashboards, file.uid, &ExportedDashboard::uid); own != part.dashboards.end()) {
            file.access = *own;
            file.libraryPanelUids = own->libraryPanelUids;
            m_parts.emplace(companion.lastModified(), std::move(part));
        } else if (file.access.usesDefaults && file.inputs.empty() && place.fileName() == fileNameOf(file.title, file.uid)) {
            file.access = {}; // it has no companion file; an export for sharing has inputs
            m_found.isExport = true;
        }
        return {};
    }

    ImportFiles m_found;
    std::vector<ExportedFolder> m_folders;
    std::set<QString> m_folderUids;
    std::multimap<QDateTime, ContentExport, std::greater<>> m_parts; // newest first, because an export leaves older files in place
    std::size_t m_bytes = 0, m_directories = 0;
};

} // namespace

QString freshUid()
{
    return QUuid::createUuid().toString(QUuid::Id128).left(14);
}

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
    return {.title = title,
            .uid = uid,
            .text = std::make_shared<const std::string>(*text),
            .inputs = openInputsOf(dashboard),
            .sources = sourceReferencesIn(dashboard)};
}

Result<ImportFiles> readDashboardFiles(const QStringList &paths)
{
    FileWalk walk;
    for (const QString &path : paths) {
        if (const QFileInfo place(path); place.isDir())
            walk.addDirectory(QDir(path), {});
        else
            walk.addFile(place, {});
        if (walk.exceedsLimits())
            return fail(ErrorCode::TooLarge,
                        ReadingTexts::tr("The import is too large: expected at most 5,000 files and 256 MiB in total."));
    }
    return walk.take();
}

} // namespace mdash::console
