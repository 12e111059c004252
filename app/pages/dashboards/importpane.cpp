#include "pages/dashboards/importpane.h"

#include "models/offthread.h"
#include "widgets/banner.h"
#include "widgets/buttons.h"
#include "widgets/folderchoice.h"
#include "widgets/page.h"
#include "widgets/rowsview.h"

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

Cell resultCell(const ImportStep &step)
{
    const State writing = step.lacksSource ? State::Warning : State::Info;
    switch (step.result) {
    case ImportStep::Outcome::New: return {ImportPane::tr("New"), {}, writing};
    case ImportStep::Outcome::Replace: return {ImportPane::tr("Replace"), {}, State::Warning};
    case ImportStep::Outcome::Copy: return {ImportPane::tr("Copy"), {}, writing};
    case ImportStep::Outcome::Keep: return {ImportPane::tr("Skipped"), {}, State::Skipped};
    case ImportStep::Outcome::Rejected: break;
    }
    return {ImportPane::tr("Rejected"), {}, State::Down};
}

} // namespace

ImportPane::ImportPane(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : QWidget(parent), m_client(client), m_jobs(jobs), m_summary(new Banner(this)), m_choices(new QWidget(this)),
      m_form(new QFormLayout(m_choices)), m_folder(new QComboBox(m_choices)), m_onConflict(new QComboBox(m_choices)),
      m_rows({{u"file"_s, tr("File")}, {u"result"_s, tr("Result")}, {u"target"_s, tr("Dashboard")}, {u"note"_s, tr("Note")}}),
      m_view(new RowsView(m_rows, this)), m_close(new QPushButton(tr("Close"), this)),
      m_run(changesCluster(new QPushButton(tr("Import"), this)))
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
    layout->addWidget(area, 1);
    layout->addWidget(m_view, 3);
    layout->addLayout(buttonRow(m_run, m_close));
    for (const QComboBox *choice : {m_folder, m_onConflict})
        connect(choice, &QComboBox::activated, this, &ImportPane::plan);
    connect(m_run, &QPushButton::clicked, this, &ImportPane::run);
    connect(m_summary, &Banner::actionTriggered, this, [this] {
        for (auto each = m_outcomes.rbegin(); each != m_outcomes.rend(); ++each) {
            if (each->second)
                m_files.erase(m_files.begin() + static_cast<std::ptrdiff_t>(each->first));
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
    ++m_requestId;
    setChoosing(false);
    m_files.clear();
    m_steps.clear();
    m_inputs.clear();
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
    const auto onFiles = [this, requestId = m_requestId](const Result<std::vector<DashboardFile>> &files) {
        if (requestId != m_requestId)
            return;
        if (!files || files->empty())
            return m_summary->showMessage(State::Warning, {}, files ? UserText(tr("No .json files were found.")) : files.error().detail);
        m_client.fetch<std::vector<DataSourceReport>>(
            {.path = u"/api/datasources"_s}, this, [this, requestId, files](const Result<std::vector<DataSourceReport>> &sources) {
                if (requestId != m_requestId)
                    return;
                m_sourcesProblem =
                    sources ? QString() : QString(u' ' + tr("The data sources could not be listed: %1").arg(sources.error().detail));
                apply(*files, sources ? *sources : std::vector<DataSourceReport>());
            });
    };
    offThread(
        this, [paths] { return readDashboardFiles(paths); }, onFiles);
}

void ImportPane::apply(std::vector<DashboardFile> files, const std::vector<DataSourceReport> &sources)
{
    constexpr qsizetype maxInputs = 100;
    m_files = std::move(files);
    fillFolderChoices(*m_folder, m_hits);
    for (const DashboardFile &file : m_files) {
        for (const DashboardInput &input : file.inputs) {
            if (!m_inputs.contains(inputKey(input)) && m_inputs.size() < maxInputs)
                addInput(input, sources);
        }
    }
    setChoosing(true);
    m_folder->setFocus();
}

void ImportPane::addInput(const DashboardInput &input, const std::vector<DataSourceReport> &sources)
{
    const QString key = inputKey(input);
    const auto choose = [this, key](const QString &value) {
        m_inputs.insert(key, value);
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
    auto *label = new QLabel(key.left(60), m_choices);
    label->setTextFormat(Qt::PlainText);
    field->setAccessibleName(key);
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
    m_steps =
        planImport(m_files, m_hits,
                   {m_folder->currentData().toString(), static_cast<ImportChoices::OnConflict>(m_onConflict->currentIndex()), m_inputs});
    showSteps();
    const auto count = [this](ImportStep::Outcome result) { return std::ranges::count(m_steps, result, &ImportStep::result); };
    std::size_t folders = 0;
    for (const ImportStep &step : m_steps)
        folders += step.newFolders.size();
    m_summary->showMessage(State::Info, tr("Nothing is imported yet."),
                           tr("New: %1. Replaced: %2. Skipped: %3. Rejected: %4. New folders: %5.")
                                   .arg(count(ImportStep::Outcome::New) + count(ImportStep::Outcome::Copy))
                                   .arg(count(ImportStep::Outcome::Replace))
                                   .arg(count(ImportStep::Outcome::Keep))
                                   .arg(count(ImportStep::Outcome::Rejected))
                                   .arg(folders) +
                               (m_inputs.isEmpty() ? QString() : m_sourcesProblem));
    m_run->setEnabled(std::ranges::any_of(m_steps, &ImportStep::writes));
}

void ImportPane::showSteps()
{
    std::vector<Row> rows;
    for (const ImportStep &step : m_steps) {
        Cell result = resultCell(step);
        QString note = step.note;
        if (const auto outcome = m_outcomes.find(rows.size()); outcome != m_outcomes.end()) {
            result = outcome->second ? Cell{tr("Imported"), {}, State::Ok} : Cell{tr("Failed"), {}, State::Down};
            note = outcome->second ? UserText(note) : outcome->second.error().detail;
        }
        const QString target = step.folderText.isEmpty() ? step.file.title : step.folderText + u" / "_s + step.file.title;
        const auto brief = [](const QString &text) {
            return Cell{text.size() > 44 ? u'…' + text.right(42) : text, text, State::None, text};
        };
        rows.push_back({QString::number(rows.size()), {brief(step.file.name), result, brief(target), {note, {}, State::None, note}}});
    }
    m_rows.setRows(rows);
}

void ImportPane::run()
{
    setChoosing(false);
    m_isRunning = true;
    m_close->setEnabled(false);
    m_summary->showMessage(State::Info, {}, tr("Importing… You can cancel this under Jobs."));
    offThread(
        this, [steps = m_steps] { return importRequests(steps); },
        [this](std::vector<WriteRequest> requests) {
            runBatch(m_client, m_jobs, this, tr("Import dashboards"), std::move(requests),
                     [this](const BatchResults &results) { report(results); });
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
    m_summary->showMessage(done == wanted ? State::Ok : State::Warning, {}, tr("Imported: %1 of %2.").arg(done).arg(wanted),
                           done == wanted ? QString() : tr("Preview the rest"));
    Q_EMIT imported();
}

} // namespace mdash::console

#include "moc_importpane.cpp"
