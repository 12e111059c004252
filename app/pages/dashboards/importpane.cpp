#include "pages/dashboards/importpane.h"

#include "base/utf8.h"
#include "models/contentimport.h"
#include "models/dashboardfolders.h"
#include "models/offthread.h"
#include "panels/queries/sourcereferences.h"
#include "widgets/banner.h"
#include "widgets/buttons.h"
#include "widgets/folderchoice.h"
#include "widgets/page.h"
#include "widgets/rowsview.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollArea>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

constexpr int fixedImportRows = 2; // form rows above the dashboard inputs
constexpr qsizetype maxImportInputs = 100;

Cell resultCell(const ImportStep &step)
{
    const State writing = step.lacksSource || !step.warning.isEmpty() ? State::Warning : State::Info;
    switch (step.result) {
    case ImportStep::Outcome::New: return {step.isClosed ? ImportPane::tr("New, closed") : ImportPane::tr("New"), {}, writing};
    case ImportStep::Outcome::Replace: return {ImportPane::tr("Replace"), {}, State::Warning};
    case ImportStep::Outcome::Copy: return {ImportPane::tr("Copy"), {}, writing};
    case ImportStep::Outcome::Keep: return {ImportPane::tr("Skipped"), {}, State::Skipped};
    case ImportStep::Outcome::Rejected: break;
    }
    return {ImportPane::tr("Rejected"), {}, State::Down};
}

QString importOriginText(const ImportStep &step)
{
    if (step.kind == ImportStep::Kind::Dashboard)
        return step.file.name;
    return step.kind == ImportStep::Kind::Folder ? ImportPane::tr("Folder") : ImportPane::tr("Library panel");
}

/// The part of the summary about closed items and other notes. Empty if there are none.
QString importWarningsText(const std::vector<ImportStep> &steps)
{
    const auto noted = std::ranges::count_if(steps, [](const ImportStep &step) { return !step.warning.isEmpty(); });
    const auto closed = std::ranges::count_if(steps, &ImportStep::isClosed);
    return noted == 0 ? QString() : QString(u' ' + ImportPane::tr("Closed: %1. With a note: %2.").arg(closed).arg(noted));
}

} // namespace

ImportPane::ImportPane(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : QWidget(parent), m_client(client), m_jobs(jobs), m_summary(new Banner(this)), m_choices(new QWidget(this)),
      m_form(new QFormLayout(m_choices)), m_folder(new QComboBox(m_choices)), m_onConflict(new QComboBox(m_choices)),
      m_rows({{u"file"_s, tr("File")}, {u"result"_s, tr("Result")}, {u"target"_s, tr("Destination")}, {u"note"_s, tr("Note")}}),
      m_view(new RowsView(m_rows, this)), m_close(new QPushButton(tr("Close"), this)),
      m_run(needsPermission(changesCluster(new QPushButton(tr("Import"), this)), u"dashboards:write"_s))
{
    m_onConflict->addItems({tr("Skip it"), tr("Replace it"), tr("Import as a copy")}); // in the order of ImportChoices::OnConflict
    m_onConflict->setAccessibleName(tr("If the dashboard exists"));
    m_folder->setAccessibleName(tr("Destination folder"));
    m_form->addRow(m_folder->accessibleName(), m_folder);
    m_form->addRow(m_onConflict->accessibleName(), m_onConflict);
    m_view->setAccessibleName(tr("Import preview"));
    m_view->setWideColumn(3);
    auto *area = new QScrollArea(this);
    area->setWidget(m_choices);
    area->setWidgetResizable(true);
    area->setFrameShape(QFrame::NoFrame);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->addWidget(m_summary);
    layout->addWidget(area, 2);
    layout->addWidget(m_view, 3);
    layout->addLayout(buttonRow(m_run, m_close));
    for (const QComboBox *choice : {m_folder, m_onConflict})
        connect(choice, &QComboBox::activated, this, &ImportPane::plan);
    connect(m_run, &QPushButton::clicked, this, &ImportPane::run);
    connect(m_summary, &Banner::actionTriggered, this, [this] {
        for (auto each = m_outcomes.rbegin(); each != m_outcomes.rend(); ++each) {
            if (each->second && each->first < m_found.files.size())
                m_found.files.erase(m_found.files.begin() + static_cast<std::ptrdiff_t>(each->first));
        }
        setChoosing(true);
    });
    connect(m_close, &QPushButton::clicked, this, [this] {
        forget();
        Q_EMIT closed();
    });
}

void ImportPane::forget()
{
    m_requests.restart();
    setChoosing(false);
    m_found = {};
    m_steps.clear();
    m_chosen = {};
    m_rows.setRows({});
    while (m_form->rowCount() > fixedImportRows)
        m_form->removeRow(fixedImportRows);
}

void ImportPane::open(const QStringList &paths, const std::optional<QString> &folderUid)
{
    if (m_isRunning)
        return;
    forget();
    if (folderUid)
        m_folder->setCurrentIndex(std::max(0, m_folder->findData(*folderUid)));
    m_summary->showMessage(State::Info, {}, tr("Reading the files…"));
    const auto onFiles = [this](const Result<ImportFiles> &files) {
        if (!files || (files->files.empty() && !files->isExport))
            return m_summary->showMessage(State::Warning, {}, files ? UserText(tr("No .json files were found.")) : files.error().detail);
        m_client.fetch<std::vector<DataSourceReport>>(
            {.path = u"/api/datasources"_s}, m_requests.context(), [this, files](const Result<std::vector<DataSourceReport>> &sources) {
                m_sourcesProblem =
                    sources ? QString() : QString(u' ' + tr("The data sources could not be listed: %1").arg(sources.error().detail));
                apply(*files, sources ? *sources : std::vector<DataSourceReport>());
            });
    };
    offThread(m_requests.context(), [paths] { return readDashboardFiles(paths); }, onFiles);
}

void ImportPane::apply(ImportFiles found, const std::vector<DataSourceReport> &sources)
{
    m_found = std::move(found);
    fillFolderChoices(*m_folder, m_hits);
    for (const DashboardFile &file : m_found.files) {
        for (const DashboardInput &input : file.inputs) {
            if (!m_chosen.inputs.contains(inputKey(input)) && m_chosen.inputs.size() < maxImportInputs)
                addInput(input, sources);
        }
    }
    if (m_found.isExport)
        addExportChoices(sources);
    setChoosing(true);
    m_folder->setFocus();
}

void ImportPane::addInput(const DashboardInput &input, const std::vector<DataSourceReport> &sources)
{
    const QString key = inputKey(input);
    const auto choose = [this, key](const QString &value) {
        m_chosen.inputs.insert(key, value);
        plan();
    };
    QWidget *field = nullptr;
    if (input.type == "datasource"_L1) {
        auto *choice = new QComboBox(m_choices);
        for (const DataSourceReport &source : sourcesFor(input, sources))
            choice->addItem(source.name, source.uid);
        choice->addItem(tr("No data source"), QString());
        connect(choice, &QComboBox::currentIndexChanged, this, [choice, choose] { choose(choice->currentData().toString()); });
        choose(choice->currentData().toString());
        field = choice;
    } else {
        auto *line = new QLineEdit(m_choices);
        line->setPlaceholderText(input.value); // only a placeholder, because files can have different defaults
        connect(line, &QLineEdit::textChanged, this, choose);
        choose({});
        field = line;
    }
    addField(key, field);
}

void ImportPane::addExportChoices(const std::vector<DataSourceReport> &sources)
{
    const auto addOption = [this](const QString &label, const QString &text, bool ImportAccessOptions::*option) {
        auto *box = new QCheckBox(text, m_choices);
        connect(box, &QCheckBox::toggled, this, [this, option](bool isOn) {
            m_chosen.access.*option = isOn;
            plan();
        });
        m_form->addRow(label, box);
    };
    addOption(tr("Permissions"), tr("Skip missing users and teams instead of closing"), &ImportAccessOptions::skipsMissingGrantees);
    addOption({}, tr("Allow wider access through existing permissions"), &ImportAccessOptions::allowsWiderAccess);
    addOption({}, tr("Ignore permissions, which can give every Viewer access"), &ImportAccessOptions::ignoresPermissions);
    m_chosen.sources = m_found.content.all().dataSources; // the node maps those that get no field
    for (std::size_t i = 0; m_sourcesProblem.isEmpty() && i < std::min<std::size_t>(m_chosen.sources.size(), maxImportInputs); ++i) {
        ExportedDataSource &exported = m_chosen.sources[i];
        const DashboardInput input{.name = fromUtf8(exported.name), .pluginId = fromUtf8(exported.type)};
        auto *choice = new QComboBox(m_choices);
        std::vector<DataSourceEntry> offered;
        for (const DataSourceReport &source : exported.type.empty() ? sources : sourcesFor(input, sources)) {
            choice->addItem(source.name, source.uid);
            offered.push_back({source.uid.toStdString(), source.name.toStdString(), source.type.toStdString()});
        }
        choice->addItem(tr("Leave unchanged"), QString());
        const DataSourceEntry *match = correspondingSource({exported.uid, exported.name, exported.type}, offered);
        choice->setCurrentIndex(match ? choice->findData(fromUtf8(match->uid)) : choice->count() - 1);
        connect(choice, &QComboBox::currentIndexChanged, this, [this, choice, i] {
            m_chosen.sources[i].mapTo = choice->currentData().toString().toStdString();
            plan();
        });
        exported.mapTo = choice->currentData().toString().toStdString();
        addField(inputKey(input), choice);
    }
}

void ImportPane::addField(const QString &name, QWidget *field)
{
    auto *label = new QLabel(name.left(60), m_choices);
    label->setTextFormat(Qt::PlainText);
    field->setAccessibleName(name);
    m_form->addRow(label, field);
}

void ImportPane::follow(const std::vector<ContentHit> &hits)
{
    if (hits == m_hits)
        return;
    m_hits = hits;
    fillFolderChoices(*m_folder, m_hits);
    plan();
}

void ImportPane::setChoosing(bool isChoosing)
{
    m_isChoosing = isChoosing;
    m_choices->setEnabled(isChoosing);
    m_run->setEnabled(false);
    plan();
}

void ImportPane::plan()
{
    if (!m_isChoosing)
        return;
    m_outcomes.clear();
    m_chosen.folderUid = m_folder->currentData().toString();
    m_chosen.onConflict = static_cast<ImportChoices::OnConflict>(m_onConflict->currentIndex());
    m_steps = planImport(m_found.files, m_hits, m_chosen);
    m_found.isExport ? previewExport() : showPlan();
}

void ImportPane::previewExport()
{
    m_run->setEnabled(false);
    m_summary->showMessage(State::Info, {}, tr("Checking permissions…"));
    const auto onPreview = [this](const Result<ContentImportResult> &preview) {
        if (!preview) {
            m_rows.setRows({});
            return m_summary->showError(State::Down, tr("The permissions could not be checked."), preview.error(), tr("Try again"));
        }
        applyContentPreview(m_steps, m_found.content, *preview, DashboardFolders(m_hits).pathText(m_chosen.folderUid));
        showPlan();
    };
    m_client.fetch<ContentImportResult>(contentPreviewCall(m_steps, m_found.content, m_chosen), m_requests.restart(), onPreview);
}

void ImportPane::showPlan()
{
    showSteps();
    const auto isNewFolder = [](const ImportStep &step) { return step.kind == ImportStep::Kind::Folder && step.writes(); };
    const auto count = [&](ImportStep::Outcome result) {
        return std::ranges::count_if(m_steps, [&](const ImportStep &step) { return step.result == result && !isNewFolder(step); });
    };
    std::size_t folders = 0;
    for (const ImportStep &step : m_steps)
        folders += isNewFolder(step) ? 1 : step.newFolders.size();
    const QString warnings = importWarningsText(m_steps);
    m_summary->showMessage(warnings.isEmpty() ? State::Info : State::Warning, tr("Nothing is imported yet."),
                           tr("New: %1. Replaced: %2. Skipped: %3. Rejected: %4. New folders: %5.")
                                   .arg(count(ImportStep::Outcome::New) + count(ImportStep::Outcome::Copy))
                                   .arg(count(ImportStep::Outcome::Replace))
                                   .arg(count(ImportStep::Outcome::Keep))
                                   .arg(count(ImportStep::Outcome::Rejected))
                                   .arg(folders) +
                               warnings + (m_chosen.inputs.isEmpty() ? QString() : m_sourcesProblem));
    m_run->setEnabled(std::ranges::any_of(m_steps, &ImportStep::writes));
}

void ImportPane::showSteps()
{
    std::vector<Row> rows;
    for (const ImportStep &step : m_steps) {
        Cell result = resultCell(step);
        QString note = (step.note + u' ' + step.warning).trimmed();
        if (const auto outcome = m_outcomes.find(rows.size()); outcome != m_outcomes.end()) {
            result = outcome->second ? Cell{tr("Imported"), {}, step.warning.isEmpty() ? State::Ok : State::Warning}
                                     : Cell{tr("Failed"), {}, State::Down};
            note = outcome->second ? UserText(note) : outcome->second.error().detail;
        }
        const QString target = step.folderText.isEmpty() ? step.file.title : step.folderText + u" / "_s + step.file.title;
        const auto brief = [](const QString &text) {
            return Cell{text.size() > 44 ? u'…' + text.right(42) : text, text, State::None, text};
        };
        const QString order = (step.warning.isEmpty() ? u"b "_s : u"a "_s) + target; // rows with a warning come first
        const Cell origin{brief(importOriginText(step)).text, order, State::None, step.file.name};
        rows.push_back({QString::number(rows.size()), {origin, result, brief(target), {note, {}, State::None, note}}});
    }
    m_rows.setRows(rows);
}

void ImportPane::run()
{
    setChoosing(false);
    m_isRunning = true;
    m_close->setEnabled(false);
    m_summary->showMessage(State::Info, {}, tr("Importing… You can cancel this under Jobs."));
    const auto items = std::make_shared<std::vector<ImportedItem>>();
    offThread(
        this,
        [steps = m_steps, found = m_found, chosen = m_chosen, items] {
            return found.isExport ? contentImportRequests(steps, found.content, chosen, items) : importRequests(steps);
        },
        [this, items](std::vector<WriteRequest> requests) {
            runBatch(m_client, m_jobs, this, tr("Import dashboards"), std::move(requests), [this, items](const BatchResults &results) {
                applyImportedItems(m_steps, *items);
                report(results);
            });
        });
}

void ImportPane::report(const BatchResults &results)
{
    std::size_t requests = 0, wanted = 0, done = 0;
    for (std::size_t i = 0; i < m_steps.size(); ++i) {
        if (!m_steps[i].writes())
            continue;
        ++wanted;
        requests += m_steps[i].newFolders.size() + 1;
        if (requests <= results.size()) {
            m_outcomes.emplace(i, results[requests - 1]);
            done += results[requests - 1] ? 1 : 0;
        }
    }
    m_isRunning = false;
    m_close->setEnabled(true);
    showSteps();
    const QString warnings = importWarningsText(m_steps);
    m_summary->showMessage(done == wanted && warnings.isEmpty() ? State::Ok : State::Warning, {},
                           tr("Imported: %1 of %2.").arg(done).arg(wanted) + warnings, done == wanted ? QString() : tr("Preview the rest"));
    Q_EMIT imported();
}

} // namespace mdash::console

#include "moc_importpane.cpp"
