#include "models/dashboardimport.h"

#include "models/dashboardfolders.h"
#include "models/dashboardtext.h"
#include "panels/queries/datasourcelist.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

/// Tracks the cluster's existing content, and what the steps planned so far add to it.
class ImportPlanner
{
    Q_DECLARE_TR_FUNCTIONS(ImportPlanner)

public:
    ImportPlanner(const std::vector<ContentHit> &hits, const ImportChoices &choices) : m_choices(choices), m_tree(hits)
    {
        for (const ContentHit &hit : hits) {
            const QString place = placeKey(hit.folderUid.value_or(QString()), hit.title);
            (isFolderHit(hit) ? m_folderAt : m_dashboardAt).insert(place, hit.uid);
            m_byUid.insert(hit.uid, hit);
        }
    }

    ImportStep stepFor(const DashboardFile &file)
    {
        ImportStep step{.file = file};
        if (!file.problem.isEmpty())
            return rejected(step, file.problem);
        if (m_fileWith.contains(file.uid))
            return rejected(step, tr("%1 has the same uid.").arg(m_fileWith.value(file.uid)));
        place(step);
        const QString duplicate = m_byUid.contains(file.uid) ? file.uid : m_dashboardAt.value(placeKey(step.folderUid, file.title));
        if (m_folderAt.contains(placeKey(step.folderUid, file.title)) || isFolderHit(m_byUid.value(duplicate)))
            return rejected(step, tr("A folder has the same title or uid."));
        if (m_fileWith.contains(duplicate) && m_choices.onConflict != ImportChoices::OnConflict::Copy)
            return rejected(step, tr("%1 has the same title.").arg(m_fileWith.value(duplicate)));
        if (!duplicate.isEmpty())
            resolveConflict(step, m_byUid.value(duplicate));
        fillInputs(step);
        remember(step, file.uid);
        return step;
    }

private:
    static QString placeKey(const QString &folder, const QString &title) { return folder + u'/' + title; }
    static ImportStep rejected(const ImportStep &step, const QString &reason)
    {
        return {.file = step.file, .result = ImportStep::Outcome::Rejected, .note = reason};
    }

    void place(ImportStep &step) const
    {
        step.folderUid = m_choices.folderUid;
        step.folderText = m_tree.pathText(step.folderUid);
        for (const CreateFolderRequest &folder : step.file.folders) {
            QString uid = m_folderAt.value(placeKey(step.folderUid, folder.title.trimmed()));
            if (uid.isEmpty()) {
                uid = folder.uid.isEmpty() || m_byUid.contains(folder.uid) ? freshUid() : folder.uid;
                step.newFolders.push_back({uid, folder.title.trimmed(), step.folderUid});
            }
            step.folderUid = uid;
            step.folderText += step.folderText.isEmpty() ? folder.title : u" / "_s + folder.title;
        }
    }
    void resolveConflict(ImportStep &step, const ContentHit &duplicate) const
    {
        if (m_choices.onConflict == ImportChoices::OnConflict::Copy) {
            const QString title = step.file.title.left(240);
            for (int number = 2; m_dashboardAt.contains(placeKey(step.folderUid, step.file.title)); ++number)
                step.file.title = u"%1 (%2)"_s.arg(title, QString::number(number));
            step.file.uid.clear();
            step.result = ImportStep::Outcome::Copy;
            step.note = tr("It gets a new uid.");
            return;
        }
        const bool replaces = m_choices.onConflict == ImportChoices::OnConflict::Replace;
        step.result = replaces ? ImportStep::Outcome::Replace : ImportStep::Outcome::Keep;
        step.note = (replaces ? tr("%1 keeps its folder and its history.") : tr("%1 already exists.")).arg(duplicate.title);
        step.file.uid = duplicate.uid;
        step.folderUid = duplicate.folderUid.value_or(QString()); // moving it would change its permissions
        step.folderText = m_tree.pathText(step.folderUid);
        step.newFolders.clear();
    }
    void fillInputs(ImportStep &step) const
    {
        for (DashboardInput &input : step.file.inputs) {
            if (const QString chosen = m_choices.inputs.value(inputKey(input)); !chosen.isEmpty())
                input.value = chosen;
            if (step.writes() && input.type == "datasource"_L1 && input.value.isEmpty()) {
                step.lacksSource = true;
                step.note = (step.note + u' ' + tr("No data source for %1.").arg(input.name)).trimmed();
            }
        }
    }
    void remember(ImportStep &step, const QString &uidInFile)
    {
        if (!uidInFile.isEmpty())
            m_fileWith.insert(uidInFile, step.file.name);
        if (!step.writes())
            return;
        if (step.file.uid.isEmpty())
            step.file.uid = freshUid();
        m_fileWith.insert(step.file.uid, step.file.name);
        m_dashboardAt.insert(placeKey(step.folderUid, step.file.title), step.file.uid);
        for (const CreateFolderRequest &folder : step.newFolders) {
            m_folderAt.insert(placeKey(folder.parentUid, folder.title), folder.uid);
            m_byUid.insert(folder.uid, {.uid = folder.uid, .type = u"dash-folder"_s});
        }
    }

    const ImportChoices &m_choices;
    DashboardFolders m_tree;
    QHash<QString, ContentHit> m_byUid;
    QHash<QString, QString> m_folderAt, m_dashboardAt; // uids by placeKey()
    QHash<QString, QString> m_fileWith; // file names by UID
};

} // namespace

QString inputKey(const DashboardInput &input)
{
    return input.pluginId.isEmpty() ? input.name : u"%1 (%2)"_s.arg(input.name, input.pluginId);
}

std::vector<DataSourceReport> sourcesFor(const DashboardInput &input, const std::vector<DataSourceReport> &sources)
{
    std::vector<DataSourceReport> fitting;
    for (const DataSourceReport &source : sources) {
        if (plainSourceType(source.type.toStdString()) == plainSourceType(input.pluginId.toStdString()))
            fitting.insert(source.isDefault ? fitting.begin() : fitting.end(), source);
    }
    return fitting;
}

std::vector<ImportStep> planImport(const std::vector<DashboardFile> &files, const std::vector<ContentHit> &hits,
                                   const ImportChoices &choices)
{
    ImportPlanner planner(hits, choices);
    std::vector<ImportStep> steps;
    for (const DashboardFile &file : files)
        steps.push_back(planner.stepFor(file));
    return steps;
}

std::vector<WriteRequest> importRequests(const std::vector<ImportStep> &steps)
{
    std::vector<WriteRequest> requests;
    for (const ImportStep &step : steps) {
        if (!step.writes())
            continue;
        for (const CreateFolderRequest &folder : step.newFolders)
            requests.push_back({folder.title, ApiCall::submit("POST", u"/api/folders"_s, jsonOf(folder))});
        const DashboardFile &file = step.file;
        // No dashboard has version 0, so a dashboard created since the dry run is not overwritten.
        const DashboardToImport wanted{.dashboard = {withMembersOfObject(
                                           *file.text, {{"uid", jsonText(file.uid)}, {"title", jsonText(file.title)}, {"version", "0"}})},
                                       .folderUid = step.folderUid,
                                       .overwrite = step.result == ImportStep::Outcome::Replace,
                                       .inputs = file.inputs};
        requests.push_back({file.name, ApiCall::submit("POST", u"/api/dashboards/import"_s, jsonOf(wanted))});
    }
    return requests;
}

} // namespace mdash::console
