#include "pages/nodes/restartprompt.h"

#include "languages/servertexts.h"
#include "models/writerequests.h"
#include "widgets/card.h"
#include "widgets/factlist.h"
#include "widgets/question.h"

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash::console {
namespace {

constexpr std::chrono::milliseconds restartCheckDeadline = 90s;

QString restartPathOf(const QString &nodeId)
{
    return nodeId.isEmpty() ? u"/api/cluster/restart"_s : u"/api/cluster/nodes/%1/restart"_s.arg(nodeId);
}

QString programChangeText(const NodeRestartPlan &node)
{
    if (!node.running || !node.installed)
        return {};
    if (node.running == node.installed)
        return RestartPrompt::tr("The program stays at version %1.").arg(node.running->version);
    const auto textOf = [](const PlannedProgram &each) { return u"%1 (%2, %3)"_s.arg(each.version, each.commit, each.path); };
    return RestartPrompt::tr("Program: %1 → %2").arg(textOf(*node.running), textOf(*node.installed));
}

QString settingChangeText(const PlannedSetting &setting)
{
    if (setting.before == setting.after)
        return RestartPrompt::tr("%1 gets another secret.").arg(setting.name);
    const auto shown = [](const QString &value) { return value.isEmpty() ? RestartPrompt::tr("(empty)") : value; };
    return u"%1: %2 → %3"_s.arg(setting.name, shown(setting.before), shown(setting.after));
}

std::vector<Cell> planLinesOf(const NodeRestartPlan &node)
{
    std::vector<Cell> lines;
    const auto add = [&](const QString &text, State state) {
        if (!text.isEmpty())
            lines.push_back({text, {}, state});
    };
    add(serverText(node.refusal), State::Down);
    for (const UserText &risk : node.risks)
        add(serverText(risk), State::Warning);
    for (const QString &finding : node.findings)
        add(finding, State::Warning);
    add(programChangeText(node), State::Info);
    for (const PlannedSetting &setting : node.settings)
        add(settingChangeText(setting), State::Info);
    if (node.installed && node.settings.empty())
        add(RestartPrompt::tr("No setting changes."), State::Info);
    for (const UserText &note : node.notes)
        add(serverText(note), State::Unknown);
    if (!node.publicUrl.isEmpty() && node.refusal.isEmpty())
        add(RestartPrompt::tr("Afterwards, it must respond through %1.").arg(node.publicUrl), State::Planned);
    return lines;
}

/// Nodes with the same plan share its lines.
std::vector<Fact> planFactsOf(const RestartPlan &plan)
{
    std::vector<std::pair<std::vector<Cell>, QStringList>> alike;
    for (const NodeRestartPlan &node : plan.nodes) {
        const std::vector<Cell> lines = planLinesOf(node);
        const auto same = std::ranges::find_if(alike, [&](const auto &each) { return each.first == lines; });
        (same == alike.end() ? alike.emplace_back(lines, QStringList()) : *same).second.append(node.name);
    }
    std::vector<Fact> facts;
    for (const auto &[lines, names] : alike) {
        QString label = alike.size() == 1 && names.size() > 1 ? RestartPrompt::tr("All nodes") : names.join(u", "_s);
        for (const Cell &line : lines)
            facts.push_back({std::exchange(label, {}), line});
    }
    return facts;
}

} // namespace

RestartPrompt::RestartPrompt(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : QWidget(parent), m_client(client), m_jobs(jobs), m_facts(new FactList(this)), m_question(new Question(this, Question::Place::Form))
{
    auto *card = new Card(tr("Restart plan"), this);
    card->body().addWidget(m_facts);
    card->body().addStretch(1);
    QWidget *area = scrollable(card);
    area->setAccessibleName(tr("Restart plan"));
    area->setFocusPolicy(Qt::StrongFocus);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->addWidget(m_question);
    column->addWidget(area, 1);
    connect(m_question, &QDialog::rejected, this, &RestartPrompt::dismiss);
    connect(m_question, &QDialog::accepted, this, [this] { m_planId.isEmpty() ? open(m_nodeId) : start(); });
    hide();
}

void RestartPrompt::open(const QString &nodeId)
{
    m_nodeId = nodeId;
    m_planId.clear();
    m_facts->setFacts({});
    Q_EMIT openChanged(true);
    show();
    m_question->ask(tr("Checking the installed programs and their settings…"), {}, {});
    m_client.fetch<RestartPlan>({.path = restartPathOf(nodeId) + "/plan"_L1, .deadline = restartCheckDeadline}, m_request.restart(),
                                std::bind_front(&RestartPrompt::showPlan, this));
}

void RestartPrompt::showPlan(const Result<RestartPlan> &plan)
{
    if (!plan)
        return m_question->ask(tr("The restart cannot start."), plan.error().detail, tr("Check again"));
    QStringList all, refused, risky;
    for (const NodeRestartPlan &node : plan->nodes) {
        all.append(node.name);
        if (!node.refusal.isEmpty())
            refused.append(node.name);
        if (!node.risks.isEmpty())
            risky.append(node.name);
    }
    m_facts->setFacts(planFactsOf(*plan));
    if (!refused.isEmpty())
        return m_question->ask(tr("The restart cannot start."), tr("Correct the problem on %1 first.").arg(refused.join(u", "_s)),
                               tr("Check again"));
    m_planId = plan->id;
    m_title = tr("Request the restart of %1").arg(all.join(u", "_s));
    const QString question = all.size() == 1 ? tr("Restart %1?").arg(all.front()) : tr("Restart all nodes, one at a time?");
    if (risky.isEmpty())
        m_question->ask(question, tr("The job stops at the first failure, and goes on if you close the console."), tr("Restart now"));
    else
        m_question->askDestructive(question, tr("The plan warns of downtime for %1.").arg(risky.join(u", "_s)), tr("Restart anyway"),
                                   risky.front());
}

void RestartPrompt::start()
{
    ApiCall call = ApiCall::submit("POST", restartPathOf(m_nodeId), jsonOf(RestartRequest{m_planId}));
    call.deadline = restartCheckDeadline;
    dismiss();
    runBatch(m_client, m_jobs, this, m_title, {{m_title, call}}, [this](const BatchResults &results) {
        if (!results.empty() && results.front())
            Q_EMIT started();
    });
}

void RestartPrompt::dismiss()
{
    m_request.restart();
    hide();
    Q_EMIT openChanged(false);
}

} // namespace mdash::console

#include "moc_restartprompt.cpp"
