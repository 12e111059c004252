#include "pages/alerting/silences/silenceform.h"

#include "base/duration.h"
#include "base/timestamp.h"
#include "models/texts.h"
#include "models/writerequests.h"
#include "pages/alerting/common/alertingpaths.h"
#include "pages/alerting/common/alertingtexts.h"
#include "pages/alerting/common/matcherfields.h"
#include "widgets/banner.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDateTimeEdit>
#include <QLineEdit>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

ExistenceCheck silenceExistenceCheck(const ListedSilence &silence)
{
    const auto exists = [silence](const ApiResponse &response) {
        const auto all = readResponse<std::vector<ListedSilence>>(response.body.toStdString());
        return all && std::ranges::any_of(*all, [&silence](const ListedSilence &each) {
                   return each.comment == silence.comment && alertingTimeOf(each.endsAt) / 1'000 == alertingTimeOf(silence.endsAt) / 1'000;
               });
    };
    return {alertmanagerPath + u"/silences"_s, exists, ExistenceCheck::IfExists::Impossible};
}

} // namespace

SilenceForm::SilenceForm(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : SideForm(tr("New silence"), tr("Create silence"), parent), m_client(client), m_jobs(jobs), m_onlyRule(new QCheckBox),
      m_matchers(new MatcherFields(MatcherFields::Kind::Matchers, nullptr)), m_start(new QComboBox), m_startTime(new QDateTimeEdit),
      m_duration(new QComboBox), m_comment(new QLineEdit), m_count(new Banner)
{
    m_onlyRule->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_matchers->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    m_start->addItems({tr("Now"), tr("At a later time")});
    m_startTime->setCalendarPopup(true);
    m_startTime->setDisplayFormat(u"yyyy-MM-dd HH:mm"_s);
    m_duration->setEditable(true);
    m_duration->addItems({u"30m"_s, u"2h"_s, u"8h"_s, u"1d"_s, u"1w"_s});
    m_duration->setCurrentIndex(1);
    m_comment->setPlaceholderText(tr("Required: why are the alerts silenced?"));
    const std::pair<QString, QWidget *> fields[] = {
        {{}, m_onlyRule},           {{}, m_matchers}, {tr("Start"), m_start}, {tr("Local time"), m_startTime}, {tr("Duration"), m_duration},
        {tr("Comment"), m_comment}, {{}, m_count}};
    for (const auto &[name, field] : fields)
        addField(name, field);
    addButtons();
    showField(m_startTime, false);
    m_typing.setSingleShot(true);
    m_typing.setInterval(250);
    connect(&m_typing, &QTimer::timeout, this, &SilenceForm::refresh);
    connect(m_matchers, &MatcherFields::edited, &m_typing, qOverload<>(&QTimer::start));
    connect(m_onlyRule, &QCheckBox::clicked, this, &SilenceForm::refresh);
    connect(m_start, &QComboBox::currentIndexChanged, this, [this](int choice) { showField(m_startTime, choice > 0); });
}

void SilenceForm::open(const std::vector<ListedMatcher> &matchers, const QString &ruleTitle, const QString &comment)
{
    if (!leave())
        return;
    std::vector<ListedMatcher> others = matchers;
    const auto rule = std::ranges::find_if(others, namesOneRule);
    m_ruleUid = rule == others.end() ? QString() : rule->value;
    if (!m_ruleUid.isEmpty())
        others.erase(rule);
    m_onlyRule->setText(plainCaption(tr("Only the rule %1").arg(ruleTitle.isEmpty() ? m_ruleUid : ruleTitle)));
    m_onlyRule->setToolTip(plainTip(ruleTitle));
    m_onlyRule->setChecked(!m_ruleUid.isEmpty());
    showField(m_onlyRule, !m_ruleUid.isEmpty());
    m_matchers->setMatchers(others);
    m_start->setCurrentIndex(0);
    const QDateTime soon = QDateTime::currentDateTime().addSecs(3'600);
    m_startTime->setDateTime(QDateTime(soon.date(), QTime(soon.time().hour(), 0)));
    if (!comment.isEmpty())
        m_comment->setText(comment);
    m_count->showMessage(State::Unknown, {}, tr("Counting…"));
    present();
    (matchers.empty() ? static_cast<QWidget *>(m_matchers) : m_comment)->setFocus();
    refresh();
}

QStringList SilenceForm::unsavedDraft() const
{
    return isHidden() ? QStringList() : QStringList{tr("New silence")};
}

std::vector<ListedMatcher> SilenceForm::matchers() const
{
    std::vector<ListedMatcher> all = m_matchers->matchers();
    if (m_onlyRule->isChecked())
        all.insert(all.begin(), {ruleUidLabel, m_ruleUid});
    return all;
}

void SilenceForm::refresh()
{
    using Alerts = std::vector<ListedAlert>;
    if (isHidden())
        return;
    m_requests.restart();
    QString filter;
    for (const ListedMatcher &matcher : matchers())
        filter += (filter.isEmpty() ? u"?filter="_s : u"&filter="_s) + inAlertingPath(listedMatcherText(matcher));
    if (filter.isEmpty())
        return m_count->clear();
    const QString path = alertmanagerPath + u"/alerts"_s;
    m_client.fetch<Alerts>({.path = path + filter}, m_requests.context(), [this, path](const Result<Alerts> &matching) {
        if (!matching)
            return m_count->showMessage(State::Warning, {}, matching.error().detail);
        m_client.fetch<Alerts>({.path = path}, m_requests.context(),
                               [this, count = matching->size()](const Result<Alerts> &all) { showCount(count, all ? all->size() : 0); });
    });
}

/// Warns if the silence matches all firing alerts, unless there is only one and an exact matcher selects it.
void SilenceForm::showCount(std::size_t matching, std::size_t all)
{
    const auto isExact = [](const ListedMatcher &each) { return each.isEqual && !each.isRegex && !each.value.isEmpty(); };
    const bool isEverything = matching > 0 && matching == all && (all > 1 || std::ranges::none_of(matchers(), isExact));
    m_count->showMessage(isEverything ? State::Warning : State::Info, isEverything ? tr("This silences all firing alerts.") : QString(),
                         matching == 1 ? tr("Matches one alert now.") : tr("Matches %1 alerts now.").arg(matching));
}

QString SilenceForm::problem() const
{
    if (QString invalid = m_matchers->problem(); !invalid.isEmpty())
        return invalid;
    if (matchers().empty())
        return tr("Enter at least one label.");
    if (m_start->currentIndex() > 0 && m_startTime->dateTime() < QDateTime::currentDateTime())
        return tr("The start time %1 is in the past. Choose a later one, or “Now”.").arg(m_startTime->text());
    const QString typed = m_duration->currentText().trimmed();
    const Millis duration = parseDuration(typed.toStdString()).value_or(Millis(0));
    if (duration <= Millis(0) || duration > std::chrono::days(3650))
        return tr("The duration is \"%1\", expected one such as 90m, 2h or 3d, of at most ten years.").arg(typed);
    return m_comment->text().trimmed().isEmpty() ? tr("A silence needs a comment.") : QString();
}

void SilenceForm::submit()
{
    constexpr qint64 day = 86'400'000;
    const QString typed = m_duration->currentText().trimmed();
    const Millis duration = parseDuration(typed.toStdString()).value();
    ListedSilence silence{.comment = m_comment->text().trimmed(), .matchers = matchers()};
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    const qint64 start = m_start->currentIndex() == 0 ? now : m_startTime->dateTime().toMSecsSinceEpoch();
    // To start now, send a past time. The server replaces it with its own time, which also works if the local clock is ahead.
    silence.startsAt = QString::fromStdString(formatTimestamp(start == now ? now - day : start));
    silence.endsAt = QString::fromStdString(formatTimestamp(start + duration.count()));
    send(silence, tr("Silence for %1: %2").arg(typed, silence.comment));
}

void SilenceForm::send(const ListedSilence &silence, const QString &title)
{
    if (std::exchange(m_isSending, true))
        return;
    const auto id = std::make_shared<QString>();
    const auto readId = [id](const ApiResponse &response) {
        return JsonDocument::parse(response.body.toStdString()).map([&id](const JsonDocument &body) {
            *id = body.root()["silenceID"].text();
        });
    };
    const WriteRequest request{.subject = silence.comment,
                               .call = ApiCall::submit("POST", alertmanagerPath + u"/silences"_s, jsonOf(silence)),
                               .onResponse = readId,
                               .existenceCheck = silenceExistenceCheck(silence)};
    runBatch(m_client, m_jobs, this, title, {request}, [this, id](const BatchResults &results) {
        m_isSending = false;
        if (results.empty() || !results.front())
            return reject(results.empty() ? UserText(tr("Cancelled")) : results.front().error().detail, m_comment);
        m_comment->clear();
        hide();
        Q_EMIT created(*id);
    });
}

} // namespace mdash::console

#include "moc_silenceform.cpp"
