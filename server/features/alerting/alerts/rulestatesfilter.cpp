#include "features/alerting/alerts/rulestatesfilter.h"

#include "api/codec/bodyreader.h"
#include "base/commontexts.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/alerting/alerts/rulestatesjson.h"
#include "features/alerting/routing/matchertext.h"
#include "features/alerting/rules/rulereceivers.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Prometheus appends [] to the names of list parameters.
QStringList filterValues(const Request &request, const std::string &name)
{
    QStringList values = request.queryAll(name) + request.queryAll(name + "[]");
    values.removeAll(QString());
    return values;
}

bool filterAllows(const QStringList &wanted, const QString &given)
{
    return wanted.isEmpty() || wanted.contains(given);
}

/// Accepts a matcher in the format of silences, with a numeric operator in `type`, or as text.
Result<std::vector<LabelMatcher>> readMatcherParameter(const std::string &text)
{
    const auto list = JsonDocument::parse('[' + text + ']');
    if (!list || list->root().size() != 1)
        return parseMatchers(text);
    const JsonValue object = list->root().elements().at(0);
    if (object.isObject() && object.size() == 0)
        return parseMatchers(text);
    BodyReader body(object, u"matcher"_s, BodyReader::Types::Converted);
    const auto type = body.optionalInteger("type");
    if (!type)
        return readMatchers(list->root());
    if (*type < 0 || *type > static_cast<qint64>(LabelMatcher::Operator::MatchesNot))
        body.refuse("type", userText("expected.integerUpTo", u"a whole number from 0 to %1"_s, 3));
    const std::string name = body.text("name").toStdString(), value = body.text("value").toStdString();
    if (!body.problem().isEmpty())
        return fail(ErrorCode::InvalidInput, body.problem());
    const LabelMatcher matcher = createMatcher(name, static_cast<LabelMatcher::Operator>(*type), value);
    return checkMatcher(matcher).map([&] { return std::vector{matcher}; });
}

} // namespace

Result<void> RuleStatesFilter::readChoices(const Request &request)
{
    const std::tuple<const char *, QStringList *, QString> choices[] = {
        {"rule_type", &m_types, u"alerting, recording"_s},
        {"health", &m_healths, u"ok, error, nodata, unknown"_s},
        {"state", &m_states, u"firing, alerting, pending, recovering, inactive, normal, nodata, error"_s}};
    for (const auto &[name, into, known] : choices) {
        for (const QString &value : filterValues(request, name)) {
            if (!known.split(u", "_s).contains(value.toLower()))
                return fail(ErrorCode::InvalidInput,
                            withLabel(name, userText("validation.notOneOf", u"expected one of %1, got \"%2\""_s, known, value)));
            into->append(value.toLower());
        }
    }
    if (m_states.contains("firing"_L1))
        m_states << u"alerting"_s << u"recovering"_s;
    if (m_states.contains("inactive"_L1))
        m_states << u"normal"_s;
    return {};
}

Result<RuleStatesFilter> RuleStatesFilter::read(const Request &request)
{
    const auto text = [&](std::string_view name) { return request.query(name).value_or(QString()); };
    const auto single = [](const QStringList &values) { return values.size() == 1 ? values.front() : QString(); };
    RuleStatesFilter filter;
    filter.m_uids = filterValues(request, "rule_uid");
    filter.m_names = filterValues(request, "rule_name");
    filter.m_groups = filterValues(request, "rule_group");
    filter.m_sources = filterValues(request, "datasource_uid");
    filter.m_receivers = filterValues(request, "receiver_name");
    filter.m_inName = text("search.rule_name");
    filter.m_inGroup = text("search.rule_group");
    filter.m_inFolder = text("search.folder");
    filter.m_stored = {.folderUid = text("folder_uid"),
                       .group = single(filter.m_groups),
                       .dashboardUid = text("dashboard_uid"),
                       .panelId = request.queryInteger("panel_id", 0),
                       .uid = single(filter.m_uids),
                       .amongUids = filter.m_uids.size() > 1 ? filter.m_uids : QStringList()};
    if (filter.m_stored.panelId != 0 && filter.m_stored.dashboardUid.isEmpty())
        return fail(ErrorCode::InvalidInput,
                    withLabel(u"panel_id"_s, userText("alerts.dashboardUidRequired", u"requires dashboard_uid"_s)));
    for (const QString &each : filterValues(request, "matcher")) {
        const auto matchers = TRY(readMatcherParameter(each.toStdString()));
        std::ranges::copy(matchers, std::back_inserter(filter.m_matchers));
    }
    return filter.readChoices(request).map([&] { return std::move(filter); });
}

bool RuleStatesFilter::matchesDefinition(const AlertRule &rule) const
{
    const auto isWantedSource = [&](const AlertQuery &query) { return m_sources.contains(fromUtf8(query.datasourceUid)); };
    const auto isWantedReceiver = [&](const QString &name) { return m_receivers.contains(name); };
    return filterAllows(m_uids, rule.uid) && filterAllows(m_names, rule.title) && filterAllows(m_groups, rule.group) &&
           filterAllows(m_types, isRecordingRule(rule) ? u"recording"_s : u"alerting"_s) &&
           rule.title.contains(m_inName, Qt::CaseInsensitive) && rule.group.contains(m_inGroup, Qt::CaseInsensitive) &&
           rule.folderName().contains(m_inFolder, Qt::CaseInsensitive) &&
           (m_sources.isEmpty() || std::ranges::any_of(rule.data, isWantedSource)) &&
           (m_receivers.isEmpty() || std::ranges::any_of(ownReceiversOf(rule), isWantedReceiver));
}

bool RuleStatesFilter::matches(const AlertRuleStatus &status) const
{
    const QString health = fromUtf8(healthOf(status));
    if (!matchesDefinition(status.rule) || !filterAllows(m_healths, health))
        return false;
    const auto &instances = status.state.instances;
    const auto isInWantedState = [&](const AlertInstance &each) {
        return each.state == AlertState::Recovering && m_states.contains("recovering"_L1);
    };
    const QString state = fromUtf8(stateOf(status)).replace("firing"_L1, "alerting"_L1).replace("inactive"_L1, "normal"_L1);
    if (!filterAllows(m_states, state) && !m_states.contains(health) && std::ranges::none_of(instances, isInWantedState))
        return false;
    const auto isMatched = [&](const Labels &labels) { return matchesAll(m_matchers, labels); };
    if (instances.empty() && status.state.normal.labels.empty()) {
        Labels labels = status.rule.labels;
        labels.emplace("alertname", status.rule.title.toStdString());
        return isMatched(labels);
    }
    return std::ranges::any_of(instances, isMatched, &AlertInstance::labels) || std::ranges::any_of(status.state.normal.labels, isMatched);
}

bool RuleStatesFilter::matches(AlertState state, const Labels &labels) const
{
    return (m_states.isEmpty() || m_states.contains(nameOf(state), Qt::CaseInsensitive)) && matchesAll(m_matchers, labels);
}

} // namespace mdash
