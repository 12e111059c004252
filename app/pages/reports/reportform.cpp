#include "pages/reports/reportform.h"

#include "models/writerequests.h"
#include "pages/reports/reportrows.h"
#include "pages/reports/reportschedulefields.h"
#include "widgets/banner.h"
#include "widgets/buttons.h"
#include "widgets/card.h"
#include "widgets/formlabels.h"
#include "widgets/page.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTimeZone>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

QPlainTextEdit *shortTextEdit(QWidget *parent)
{
    auto *edit = new QPlainTextEdit(parent);
    edit->setTabChangesFocus(true);
    edit->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    edit->setFixedHeight(5 * edit->fontMetrics().lineSpacing());
    return edit;
}

QStringList filledLines(const QPlainTextEdit &edit)
{
    QStringList lines = edit.toPlainText().split(u'\n');
    lines.removeIf([](const QString &line) { return line.trimmed().isEmpty(); });
    return lines;
}

} // namespace

ReportForm::ReportForm(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : QWidget(parent), m_client(client), m_jobs(jobs), m_title(new Heading({}, this, Heading::Level::Detail)), m_outcome(new Banner(this))
{
    auto *cards = new QWidget(this);
    auto *grid = new QGridLayout(cards);
    grid->setContentsMargins({});
    grid->addWidget(createContentCard(), 0, 0, 2, 1);
    auto *when = new Card(tr("Schedule"), cards);
    m_schedule = new ReportScheduleFields(when);
    when->body().addWidget(m_schedule);
    grid->addWidget(when, 0, 1);
    grid->addWidget(createMailCard(), 1, 1);
    grid->setColumnStretch(0, 1);
    grid->setColumnStretch(1, 1);
    grid->setRowStretch(1, 1);
    QWidget *area = scrollable(cards);
    auto *cancel = new QPushButton(tr("Cancel"), this);
    m_save = changesCluster(new QPushButton(tr("Save"), this));
    m_hint = problemLabel(this);
    QHBoxLayout *buttons = buttonRow(m_save, cancel);
    buttons->insertWidget(0, m_hint, 100);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->addWidget(m_title);
    layout->addWidget(hintLabel(tr("When you save, you become the owner. The report runs with your permissions."), this));
    layout->addWidget(area, 1);
    layout->addWidget(m_outcome);
    layout->addLayout(buttons);
    for (QLineEdit *field : findChildren<QLineEdit *>())
        connect(field, &QLineEdit::textChanged, this, &ReportForm::check);
    connect(m_variables, &QPlainTextEdit::textChanged, this, &ReportForm::check);
    connect(m_save, &QPushButton::clicked, this, &ReportForm::save);
    submitByKeys(*this, *m_save);
    connect(cancel, &QPushButton::clicked, this, &ReportForm::cancelled);
}

QWidget *ReportForm::createContentCard()
{
    auto *card = new Card(tr("Content"), this);
    auto *form = new QFormLayout;
    form->addRow(tr("Name"), m_name = new QLineEdit(card));
    form->addRow(tr("Dashboard"), m_dashboard = searchableChoice(card));
    form->addRow(tr("From"), m_from = new QLineEdit(card));
    form->addRow(tr("To"), m_to = new QLineEdit(card));
    form->addRow({}, hintLabel(tr("Such as now-7d and now. Leave both empty for the dashboard's time range."), card));
    form->addRow(tr("Variables"), m_variables = shortTextEdit(card));
    form->addRow({}, hintLabel(tr("One name=value per line. Repeat a name for several values. Others keep the dashboard's values."), card));
    form->addRow(tr("Orientation"), m_orientation = new QComboBox(card));
    m_orientation->addItem(tr("Landscape"), u"landscape"_s);
    m_orientation->addItem(tr("Portrait"), u"portrait"_s);
    card->body().addLayout(form);
    card->body().addStretch();
    return card;
}

QWidget *ReportForm::createMailCard()
{
    auto *card = new Card(tr("E-mail"), this);
    auto *form = new QFormLayout;
    form->addRow(tr("Recipients"), m_recipients = new QLineEdit(card));
    form->addRow(tr("Subject"), m_subject = new QLineEdit(card));
    form->addRow(tr("Reply to"), m_replyTo = new QLineEdit(card));
    form->addRow(tr("Message"), m_message = shortTextEdit(card));
    form->addRow(m_link = new QCheckBox(tr("Include a link to the dashboard"), card));
    m_recipients->setMaxLength(std::numeric_limits<int>::max());
    m_recipients->setPlaceholderText(tr("E-mail addresses, separated by commas"));
    m_subject->setPlaceholderText(tr("If empty, the name of the report"));
    card->body().addLayout(form);
    card->body().addStretch();
    return card;
}

void ReportForm::openNew()
{
    Report report;
    report.schedule = {.startDate = QDate::currentDate().addDays(1).toString(Qt::ISODate) + u"T08:00"_s,
                       .frequency = u"daily"_s,
                       .timeZone = QString::fromUtf8(QTimeZone::systemTimeZoneId())};
    report.enableDashboardUrl = true;
    open(report);
}

void ReportForm::open(const Report &report)
{
    m_report = report;
    m_report.dashboards.resize(1);
    const ReportDashboard &shown = m_report.dashboards.front();
    m_title->setText(report.id > 0 ? report.name : tr("New report"));
    m_name->setText(report.name);
    m_dashboard->clear();
    if (const ReportDashboardName &chosen = shown.dashboard; !chosen.uid.isEmpty())
        m_dashboard->addItem(chosen.name.isEmpty() ? chosen.uid : chosen.name, chosen.uid);
    m_from->setText(shown.timeRange.from);
    m_to->setText(shown.timeRange.to);
    m_variables->setPlainText(reportVariableLines(shown).join(u'\n'));
    m_orientation->setCurrentIndex(std::max(0, m_orientation->findData(report.options.orientation)));
    m_schedule->setSchedule(report.schedule);
    m_recipients->setText(report.recipients);
    m_subject->setText(report.subject);
    m_replyTo->setText(report.replyTo);
    m_message->setPlainText(report.message);
    m_link->setChecked(report.enableDashboardUrl);
    m_opened = jsonOf(definition());
    m_outcome->clear();
    m_name->setFocus();
    check();
    m_client.fetch<std::vector<ContentHit>>({.path = u"/api/search?type=dash-db&limit=5000"_s}, this, [this](const auto &hits) {
        if (!hits)
            return m_outcome->showError(State::Warning, tr("The dashboards could not be listed."), hits.error());
        showDashboards(*hits);
    });
}

/// Item texts must be unique, because the dashboard is selected by its text.
void ReportForm::showDashboards(const std::vector<ContentHit> &hits)
{
    const QString typed = m_dashboard->currentText();
    QSet<QString> uids, texts;
    for (int i = 0; i < m_dashboard->count(); ++i) {
        uids.insert(m_dashboard->itemData(i).toString());
        texts.insert(m_dashboard->itemText(i));
    }
    for (const ContentHit &hit : hits) {
        if (uids.contains(hit.uid))
            continue;
        const QString text = hit.folderTitle ? u"%1 (%2)"_s.arg(hit.title, *hit.folderTitle) : hit.title;
        m_dashboard->addItem(texts.contains(text) ? u"%1 (%2)"_s.arg(text, hit.uid) : text, hit.uid);
        texts.insert(text);
    }
    m_dashboard->setCurrentText(typed);
    check();
}

ReportDashboard ReportForm::dashboard() const
{
    ReportDashboard shown{{m_dashboard->itemData(m_dashboard->findText(m_dashboard->currentText())).toString()},
                          {m_from->text().trimmed(), m_to->text().trimmed()}};
    const ReportDashboard &opened = m_report.dashboards.front();
    if (m_variables->toPlainText() == reportVariableLines(opened).join(u'\n')) { // preserves values with line breaks or surrounding spaces
        shown.reportVariables = opened.reportVariables;
        return shown;
    }
    std::map<std::string, std::vector<std::string>> values;
    for (const QString &line : filledLines(*m_variables))
        values[line.section(u'=', 0, 0).trimmed().toStdString()].push_back(line.section(u'=', 1).trimmed().toStdString());
    shown.reportVariables = {values.begin(), values.end()};
    return shown;
}

ReportDefinition ReportForm::definition() const
{
    return {.name = m_name->text(),
            .recipients = m_recipients->text(),
            .replyTo = m_replyTo->text(),
            .subject = m_subject->text(),
            .message = m_message->toPlainText(),
            .schedule = m_schedule->schedule(),
            .options = {m_orientation->currentData().toString()},
            .enableDashboardUrl = m_link->isChecked(),
            .dashboards = {dashboard()},
            .version = m_report.version};
}

bool ReportForm::isEdited() const
{
    return jsonOf(definition()) != m_opened;
}

QString ReportForm::error() const
{
    if (m_name->text().trimmed().isEmpty())
        return tr("Enter a name.");
    if (m_dashboard->findText(m_dashboard->currentText()) < 0)
        return tr("Choose a dashboard from the list.");
    if (m_from->text().trimmed().isEmpty() != m_to->text().trimmed().isEmpty())
        return tr("Enter both ends of the time range, or neither.");
    if (m_variables->document()->isModified() &&
        !std::ranges::all_of(filledLines(*m_variables), [](const QString &line) { return line.contains(u'='); }))
        return tr("Write each variable as name=value.");
    return m_recipients->text().contains(u'@') ? QString() : tr("Enter the e-mail addresses of the recipients.");
}

void ReportForm::check()
{
    const QString problem = error();
    const bool hasInput = std::ranges::any_of(findChildren<QLineEdit *>(), &QLineEdit::isModified);
    m_hint->setText(problem);
    m_hint->setForegroundRole(hasInput ? QPalette::WindowText : QPalette::PlaceholderText);
    m_save->setEnabled(problem.isEmpty() && !m_isSaving);
}

void ReportForm::save()
{
    const ReportDefinition wanted = definition();
    const auto id = std::make_shared<qint64>(m_report.id);
    const auto readId = [id](const ApiResponse &response) {
        return JsonDocument::parse(response.body.toStdString()).map([&](const JsonDocument &body) {
            *id = body.root()["id"].integer(*id);
        });
    };
    const ApiCall call = *id > 0 ? ApiCall::submit("PUT", u"/api/reports/%1"_s.arg(*id), jsonOf(wanted))
                                 : ApiCall::submit("POST", u"/api/reports"_s, jsonOf(wanted));
    m_isSaving = true;
    m_outcome->clear();
    check();
    runBatch(m_client, m_jobs, this, tr("Save a report"), {{wanted.name, call, readId}}, [this, id](const BatchResults &results) {
        m_isSaving = false;
        check();
        if (!results.empty() && results.front())
            Q_EMIT saved(*id);
        else if (!results.empty())
            m_outcome->showMessage(State::Warning, {}, results.front().error().detail);
    });
}

} // namespace mdash::console

#include "moc_reportform.cpp"
