#include "pages/alerting/silences/silenceform.h"

#include "base/duration.h"
#include "base/timestamp.h"
#include "models/orders.h"
#include "pages/alerting/common/alertingpaths.h"
#include "pages/alerting/common/alertingtexts.h"
#include "pages/alerting/common/alertingwidgets.h"
#include "pages/alerting/common/matcherfields.h"
#include "widgets/banner.h"
#include "widgets/icons.h"
#include "widgets/page.h"

#include <QComboBox>
#include <QDateTime>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QShortcut>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

OrderProof proofOfSilence(const ListedSilence &silence)
{
    const auto isThere = [silence](const ApiAnswer &answer) {
        const auto all = readAnswer<std::vector<ListedSilence>>(answer.body.toStdString());
        return all && std::ranges::any_of(*all, [&silence](const ListedSilence &each) {
                   return each.comment == silence.comment && alertingTimeOf(each.endsAt) / 1'000 == alertingTimeOf(silence.endsAt) / 1'000;
               });
    };
    return {alertmanagerPath + u"/silences"_s, isThere, OrderProof::Before::Impossible};
}

} // namespace

SilenceForm::SilenceForm(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : QFrame(parent), m_client(client), m_jobs(jobs), m_matchers(new MatcherFields(MatcherFields::Kind::Matchers, this)),
      m_duration(new QComboBox(this)), m_comment(new QLineEdit(this)), m_count(new Banner(this)), m_problem(new Banner(this)),
      m_submit(changesCluster(new QPushButton(icon(u"bell-off"_s), tr("Silence"), this)))
{
    auto *cancel = new QPushButton(tr("Cancel"), this);
    m_duration->setEditable(true);
    m_duration->addItems({u"30m"_s, u"2h"_s, u"8h"_s, u"1d"_s, u"1w"_s});
    m_duration->setCurrentIndex(1);
    m_duration->setAccessibleName(tr("Duration"));
    m_comment->setAccessibleName(tr("Comment"));
    m_comment->setPlaceholderText(tr("Why, for whoever finds it"));
    auto *buttons = new QHBoxLayout;
    buttons->setSpacing(6);
    buttons->addStretch();
    buttons->addWidget(m_submit);
    buttons->addWidget(cancel);
    auto *terms = new QFormLayout;
    terms->setSpacing(6);
    terms->addRow(tr("Duration"), m_duration);
    terms->addRow(tr("Comment"), m_comment);
    terms->addRow(m_count);
    terms->addRow(m_problem);
    terms->addRow(buttons);
    auto *layout = new QGridLayout(this);
    layout->addWidget(alertingHeading(tr("New silence"), this), 0, 0, 1, 2);
    layout->addWidget(m_matchers, 1, 0);
    layout->addLayout(terms, 1, 1);
    layout->setColumnStretch(0, 1);
    layout->setColumnStretch(1, 1);
    layout->setHorizontalSpacing(16);
    layout->setVerticalSpacing(6);
    setFrameShape(StyledPanel);
    m_typing.setSingleShot(true);
    m_typing.setInterval(250);
    connect(&m_typing, &QTimer::timeout, this, &SilenceForm::refresh);
    connect(m_matchers, &MatcherFields::edited, &m_typing, qOverload<>(&QTimer::start));
    connect(m_submit, &QPushButton::clicked, this, &SilenceForm::submit);
    connect(m_comment, &QLineEdit::returnPressed, m_submit, &QPushButton::click);
    connect(cancel, &QPushButton::clicked, this, &QWidget::hide);
    new QShortcut(Qt::Key_Escape, this, this, &QWidget::hide, Qt::WidgetWithChildrenShortcut);
    hide();
}

void SilenceForm::open(const std::vector<ListedMatcher> &matchers, const QString &comment)
{
    m_matchers->setMatchers(matchers);
    if (!comment.isEmpty())
        m_comment->setText(comment);
    m_problem->clear();
    m_count->say(State::Unknown, {}, tr("Counting…"));
    show();
    (matchers.empty() ? static_cast<QWidget *>(m_matchers) : m_comment)->setFocus();
    refresh();
}

void SilenceForm::refresh()
{
    using Alerts = std::vector<ListedAlert>;
    if (isHidden())
        return;
    const int question = ++m_question;
    QString filter;
    for (const ListedMatcher &matcher : m_matchers->matchers())
        filter += (filter.isEmpty() ? u"?filter="_s : u"&filter="_s) + inAlertingPath(listedMatcherText(matcher));
    if (filter.isEmpty())
        return m_count->say(State::Info, {}, tr("Name at least one label."));
    const QString path = alertmanagerPath + u"/alerts"_s;
    m_client.ask<Alerts>({.path = path + filter}, this, [this, question, path](const Result<Alerts> &matching) {
        if (question != m_question)
            return;
        if (!matching)
            return m_count->say(State::Warning, {}, matching.error().detail);
        m_client.ask<Alerts>({.path = path}, this, [this, question, count = matching->size()](const Result<Alerts> &all) {
            if (question == m_question)
                showCount(count, all ? all->size() : 0);
        });
    });
}

/// The only alert that fires may well be meant, if it is named.
void SilenceForm::showCount(std::size_t matching, std::size_t all)
{
    const auto isExact = [](const ListedMatcher &each) { return each.isEqual && !each.isRegex && !each.value.isEmpty(); };
    const bool isEverything = matching > 0 && matching == all && (all > 1 || std::ranges::none_of(m_matchers->matchers(), isExact));
    m_count->say(isEverything ? State::Warning : State::Info, isEverything ? tr("That is everything that fires.") : QString(),
                 matching == 1 ? tr("Matches one alert now.") : tr("Matches %1 alerts now.").arg(matching));
}

void SilenceForm::refuse(const QString &sentence, QWidget *field)
{
    m_problem->say(State::Down, {}, sentence);
    field->setFocus();
}

void SilenceForm::submit()
{
    constexpr qint64 day = 86'400'000;
    const QString typed = m_duration->currentText().trimmed();
    const Millis duration = parseDuration(typed.toStdString()).value_or(Millis(0));
    ListedSilence silence{.comment = m_comment->text().trimmed(), .matchers = m_matchers->matchers()};
    if (silence.matchers.empty())
        return refuse(tr("Name at least one label."), m_matchers);
    if (duration <= Millis(0) || duration > Millis(3650 * day))
        return refuse(tr("The duration is \"%1\", expected one such as 90m, 2h or 3d, of at most ten years.").arg(typed), m_duration);
    if (silence.comment.isEmpty())
        return refuse(tr("A silence needs a comment."), m_comment);
    if (std::exchange(m_isSending, true))
        return;
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    silence.startsAt = QString::fromStdString(formatTimestamp(now - day)); // the node makes it its own now, also if this clock is ahead
    silence.endsAt = QString::fromStdString(formatTimestamp(now + duration.count()));
    const auto id = std::make_shared<QString>();
    const auto readId = [id](const ApiAnswer &answer) {
        return JsonDocument::parse(answer.body.toStdString()).map([&id](const JsonDocument &body) {
            *id = body.root()["silenceID"].text();
        });
    };
    const Order order{.about = silence.comment,
                      .call = ApiCall::order("POST", alertmanagerPath + u"/silences"_s, jsonOf(silence)),
                      .take = readId,
                      .proof = proofOfSilence(silence)};
    runOrders(m_client, m_jobs, this, tr("Silence for %1: %2").arg(typed, silence.comment), {order},
              [this, id](const OrderResults &results) {
                  m_isSending = false;
                  if (!results.at(0))
                      return refuse(results.at(0).error().detail, m_comment);
                  m_comment->clear();
                  hide();
                  Q_EMIT made(*id);
              });
}

} // namespace mdash::console

#include "moc_silenceform.cpp"
