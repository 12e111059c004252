#include "pages/alerting/rules/newruleform.h"

#include "models/writerequests.h"
#include "pages/alerting/common/alertingpaths.h"
#include "pages/alerting/common/matcherfields.h"
#include "pages/alerting/routing/routingsave.h"
#include "widgets/folderchoice.h"
#include "widgets/formcheck.h"

#include <QComboBox>
#include <QLineEdit>
#include <QPushButton>
#include <QUuid>

#include <cmath>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

JsonTree ruleStep(const char *refId, const std::string &sourceUid, const JsonTree &model)
{
    const JsonTree tenMinutes = JsonTree::object({{"from", 600}, {"to", 0}});
    return JsonTree::object({{"refId", refId}, {"datasourceUid", sourceUid}, {"relativeTimeRange", tenMinutes}, {"model", model}});
}

/// Accepts a point or the locale's decimal separator. Group separators are rejected, because `1,000` would be ambiguous.
std::optional<double> typedThreshold(const QString &text)
{
    for (QLocale locale : {QLocale::c(), QLocale()}) {
        locale.setNumberOptions(QLocale::RejectGroupSeparator);
        bool isNumber = false;
        if (const double value = locale.toDouble(text, &isNumber); isNumber && std::isfinite(value))
            return value;
    }
    return {};
}

} // namespace

NewRuleForm::NewRuleForm(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : SideForm(tr("New rule"), tr("Create rule"), parent), m_client(client), m_jobs(jobs), m_title(new QLineEdit), m_group(new QLineEdit),
      m_query(new QLineEdit), m_threshold(new QLineEdit), m_pending(new QLineEdit(u"5m"_s)), m_folder(new QComboBox),
      m_source(new QComboBox), m_comparison(new QComboBox), m_tree(new QComboBox),
      m_labels(new MatcherFields(MatcherFields::Kind::Labels, nullptr))
{
    m_comparison->addItem(tr("Last value is above"), u"gt"_s);
    m_comparison->addItem(tr("Last value is below"), u"lt"_s);
    for (QComboBox *choice : {m_folder, m_source, m_tree})
        choice->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    const std::pair<QString, QWidget *> fields[] = {
        {tr("Title"), m_title},   {tr("Folder"), m_folder},        {tr("Group"), m_group},         {tr("Data source"), m_source},
        {tr("Query"), m_query},   {tr("Condition"), m_comparison}, {tr("Threshold"), m_threshold}, {tr("Pending period"), m_pending},
        {tr("Labels"), m_labels}, {tr("Policy tree"), m_tree}};
    for (const auto &[name, field] : fields)
        addField(name, field);
    fillTrees({});
    addButtons();
    connect(m_source, &QComboBox::currentIndexChanged, this, [this] {
        m_query->setPlaceholderText(tr("For example: %1").arg(m_kinds.of(m_source->currentData().toString()).queryExample));
    });
}

bool NewRuleForm::hasDraft() const
{
    return !isHidden() && !(m_title->text() + m_query->text()).isEmpty();
}

void NewRuleForm::open(const QString &folderUid, const QString &group)
{
    if (isHidden() && !m_isSending)
        m_uid = QUuid::createUuid().toString(QUuid::Id128);
    if (!group.isEmpty())
        m_group->setText(group);
    present();
    m_title->setFocus();
    fetchChoices(folderUid);
}

void NewRuleForm::fetchChoices(const QString &folderUid)
{
    using Hits = std::vector<ContentHit>;
    using Sources = std::vector<ListedSource>;
    m_kinds.fetch(m_client, this);
    readRouting(m_client, this, [this](const Result<RoutingDocument> &routing) {
        routing ? fillTrees(routingPart(routing->whole, RoutingKind::Policies)) : reject(routing.error().detail, m_tree);
    });
    m_client.fetch<Hits>({.path = u"/api/search?type=dash-folder&limit=5000"_s}, this, [this, folderUid](const Result<Hits> &folders) {
        if (!folders)
            return reject(folders.error().detail, m_folder);
        fillFolderChoices(*m_folder, *folders);
        m_folder->removeItem(0); // rules cannot be in the root folder
        if (const int proposed = m_folder->findData(folderUid); proposed >= 0)
            m_folder->setCurrentIndex(proposed);
    });
    m_client.fetch<Sources>({.path = u"/api/datasources"_s}, this, [this](const Result<Sources> &sources) {
        sources ? fillSources(*sources) : reject(sources.error().detail, m_source);
    });
}

void NewRuleForm::fillTrees(const JsonTree &root)
{
    const QString chosen = m_tree->currentText();
    m_tree->clear();
    m_tree->addItem(tr("Default policy"));
    for (const JsonTree &child : root["routes"].elements()) {
        if (const auto name = treeNameOf(child))
            m_tree->addItem(*name);
    }
    m_tree->setCurrentText(chosen);
}

void NewRuleForm::fillSources(const std::vector<ListedSource> &sources)
{
    const QString chosen = m_source->currentText();
    m_sources = sources;
    std::erase_if(m_sources, [this](const ListedSource &source) { return !m_kinds.of(source.type).has(SourceCapability::Queries); });
    m_source->clear();
    for (const ListedSource &source : m_sources) {
        m_source->addItem(source.name, source.type);
        if (chosen.isEmpty() ? source.isDefault : source.name == chosen)
            m_source->setCurrentIndex(m_source->count() - 1);
    }
}

std::string NewRuleForm::definition(double threshold) const
{
    const ListedSource &source = m_sources.at(static_cast<std::size_t>(m_source->currentIndex()));
    const JsonTree evaluator =
        JsonTree::object({{"type", m_comparison->currentData().toString().toStdString()}, {"params", JsonTree::array({threshold})}});
    const JsonTree conditions = JsonTree::array({JsonTree::object({{"evaluator", evaluator}})});
    const JsonTree steps = JsonTree::array(
        {ruleStep("A", source.uid.toStdString(), sourceQuery(source, m_kinds.of(source.type), m_query->text(), "time_series")),
         ruleStep("B", "__expr__", JsonTree::object({{"type", "reduce"}, {"expression", "A"}, {"reducer", "last"}})),
         ruleStep("C", "__expr__", JsonTree::object({{"type", "threshold"}, {"expression", "B"}, {"conditions", conditions}}))});
    JsonTree labels = JsonTree::object();
    for (const ListedMatcher &label : m_labels->matchers())
        labels.set(label.name.toStdString(), label.value.toStdString());
    JsonTree rule = JsonTree::object({{"uid", m_uid.toStdString()},
                                      {"title", m_title->text().trimmed().toStdString()},
                                      {"folderUID", m_folder->currentData().toString().toStdString()},
                                      {"ruleGroup", m_group->text().trimmed().toStdString()},
                                      {"for", m_pending->text().trimmed().toStdString()},
                                      {"labels", labels},
                                      {"condition", "C"},
                                      {"data", steps}});
    if (m_tree->currentIndex() > 0)
        rule.set("notification_settings", JsonTree::object({{"policy", m_tree->currentText().toStdString()}}));
    return JsonTree::object({{"rule", rule}}).json();
}

QString NewRuleForm::problem() const
{
    for (const QLineEdit *field : {m_title, m_group, m_query, m_threshold}) {
        if (field->text().trimmed().isEmpty())
            return tr("%1 is required.").arg(field->accessibleName());
    }
    if (m_folder->currentIndex() < 0 || m_source->currentIndex() < 0)
        return tr("A rule needs a folder and a data source. Create them on their pages first.");
    if (!typedThreshold(m_threshold->text()))
        return tr("The threshold is “%1”, expected a number such as 90 or 0.5.").arg(m_threshold->text());
    const QString pending = durationProblem(m_pending->accessibleName(), m_pending->text());
    return pending.isEmpty() ? m_labels->problem() : pending;
}

void NewRuleForm::submit()
{
    if (std::exchange(m_isSending, true))
        return;
    present();
    const WriteRequest request{
        .subject = m_title->text(),
        .call = ApiCall::submit("POST", u"/api/alerting/rules"_s, definition(typedThreshold(m_threshold->text()).value())),
        .existenceCheck = ExistenceCheck{alertRulePath(m_uid), [](const ApiResponse &) { return true; }}};
    runBatch(m_client, m_jobs, this, tr("Create rule %1").arg(m_title->text()), {request}, [this](const BatchResults &results) {
        m_isSending = false;
        if (results.empty() || !results.front())
            return reject(results.empty() ? UserText(tr("Cancelled")) : results.front().error().detail, submitButton());
        m_title->clear();
        hide();
        Q_EMIT created(m_uid);
    });
}

} // namespace mdash::console

#include "moc_newruleform.cpp"
