#include "pages/alerting/rules/alertruleeditor.h"

#include "models/dashboardtext.h"
#include "models/texts.h"
#include "models/writerequests.h"
#include "pages/alerting/common/alertingnotice.h"
#include "pages/alerting/common/alertingpaths.h"
#include "pages/alerting/common/alertingtexts.h"
#include "pages/alerting/common/alertingwidgets.h"
#include "widgets/buttons.h"
#include "widgets/discardprompt.h"
#include "widgets/formcheck.h"
#include "widgets/jsoncolours.h"
#include "widgets/page.h"

#include <QFontDatabase>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QShortcut>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

bool isSameRule(const std::string &one, const std::string &other)
{
    const auto definition = [](const std::string &text) {
        QJsonObject rule = QJsonDocument::fromJson(QByteArray::fromStdString(text)).object();
        rule.remove("updated"_L1);
        return rule;
    };
    return definition(one) == definition(other);
}

QString ruleSyntaxProblem(const QByteArray &json)
{
    QJsonParseError error;
    if (!QJsonDocument::fromJson(json, &error).isNull())
        return {};
    const qsizetype line = json.left(std::max(0, error.offset - 1)).count('\n') + 1;
    return AlertRuleEditor::tr("Line %1 is not valid JSON: %2").arg(line).arg(error.errorString()) + u'\n' +
           QString::fromUtf8(json.split('\n').value(line - 1)).trimmed().left(80);
}

QString changesSince(const RuleVersionList &list, int version)
{
    constexpr qsizetype maxLength = 80;
    QStringList changes;
    for (const RuleVersion &each : list.versions) {
        for (std::size_t i = 0; each.version > version && i < each.changes.size(); ++i) {
            const RuleChange &change = each.changes[i];
            changes.append(u"%1: %2 → %3"_s.arg(QString::fromStdString(change.path),
                                                QString::fromStdString(change.before.text).left(maxLength),
                                                QString::fromStdString(change.after.text).left(maxLength)));
        }
    }
    return firstOfAll(changes, u"; "_s);
}

} // namespace

AlertRuleEditor::AlertRuleEditor(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : QWidget(parent), m_client(client), m_jobs(jobs), m_title(alertingHeading({}, this)), m_notice(new AlertingNotice(this)),
      m_text(new QPlainTextEdit(this))
{
    auto *discard = new QPushButton(tr("Cancel"), this);
    auto *store = changesCluster(new QPushButton(tr("Save"), this));
    m_text->setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
    new JsonColours(m_text, m_text->document());
    m_text->setTabChangesFocus(true);
    m_text->setAccessibleName(tr("Definition"));
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->addWidget(m_title);
    layout->addWidget(m_text, 1);
    layout->addWidget(m_notice);
    auto *check = new FormCheck(*store, [this] { return ruleSyntaxProblem(textAsTyped(*m_text).toUtf8()); });
    check->watch(*this);
    layout->addWidget(check->hint());
    layout->addLayout(buttonRow(store, discard));
    connect(store, &QPushButton::clicked, this, &AlertRuleEditor::save);
    connect(discard, &QPushButton::clicked, this, &AlertRuleEditor::leave);
    new QShortcut(Qt::Key_Escape, m_text, this, &AlertRuleEditor::leave, Qt::WidgetShortcut);
    submitByKeys(*this, *store);
}

void AlertRuleEditor::open(const RuleListEntry &rule, const RuleForm &form)
{
    m_rule = rule;
    m_version = form.version;
    m_title->setText(tr("Editing version %1 of %2").arg(form.version).arg(rule.title));
    m_notice->hide();
    m_text->setPlainText(QString::fromStdString(withLines(form.rule.text)));
    m_text->setFocus();
}

QString AlertRuleEditor::unsavedRule() const
{
    return !isHidden() && m_text->document()->isModified() ? m_rule.title : QString();
}

void AlertRuleEditor::leave()
{
    if (!m_job.ticket && confirmDiscard(*this, {unsavedRule()}))
        Q_EMIT closed();
}

void AlertRuleEditor::save()
{
    if (m_job.ticket)
        return;
    const QByteArray typed = textAsTyped(*m_text).toUtf8();
    if (!ruleSyntaxProblem(typed).isEmpty()) // Overwrite also leads here
        return;
    m_notice->hide();
    m_text->setReadOnly(true); // input during the save would be lost if it succeeds
    m_job = startChangeJob(m_client, m_jobs, tr("Save rule %1").arg(m_rule.title));
    send(typed.toStdString());
}

void AlertRuleEditor::send(const std::string &rule)
{
    std::string body;
    JsonWriter(body).beginObject().member("version", m_version).rawMember("rule", rule).endObject();
    const auto isStored = [rule, base = m_version](const ApiResponse &response) {
        const auto list = readResponse<RuleVersionList>(response.body.toStdString());
        return list && std::ranges::any_of(list->versions, [&](const RuleVersion &each) {
                   return each.version > base && isSameRule(each.rule.text, rule);
               });
    };
    WriteRequest request{.call = ApiCall::submit("PUT", alertRulePath(m_rule.uid), body),
                         .existenceCheck =
                             ExistenceCheck{alertRulePath(m_rule.uid) + u"/versions"_s, isStored, ExistenceCheck::IfExists::Impossible}};
    request.call.ticket = m_job.ticket;
    sendIdempotent(m_client, this, request, [this](const Result<void> &result) {
        !result &&result.error().messageId == "alerting.versionMismatch"_L1 ? explainConflict(result.error()) : end(result);
    });
}

void AlertRuleEditor::explainConflict(const Error &conflict)
{
    const ApiCall call{.path = alertRulePath(m_rule.uid) + u"/versions"_s};
    m_client.fetch<RuleVersionList>(call, this, [this, conflict](const Result<RuleVersionList> &list) {
        end(tl::unexpected(conflict));
        if (!list || list->versions.empty())
            return;
        const RuleVersion &newest = list->versions.front();
        const QString message =
            tr("%1 saved version %2 at %3. Changes: %4.")
                .arg(newest.updatedBy, QString::number(newest.version), timeText(newest.updatedAt), changesSince(*list, m_version));
        m_notice->confirm(message, tr("Overwrite"), [this, version = newest.version] {
            m_version = version;
            save();
        });
    });
}

void AlertRuleEditor::end(const Result<void> &result)
{
    const Jobs::Number job = std::exchange(m_job, {}).number;
    m_text->setReadOnly(false);
    if (result) {
        m_jobs.finish(job);
        Q_EMIT closed();
    } else {
        m_jobs.fail(job, result.error());
        m_notice->showMessage(State::Down, result.error().detail);
    }
}

} // namespace mdash::console

#include "moc_alertruleeditor.cpp"
