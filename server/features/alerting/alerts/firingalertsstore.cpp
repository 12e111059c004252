#include "features/alerting/alerts/firingalertsstore.h"

#include "api/alerting/policytreelabel.h"
#include "base/try.h"
#include "features/alerting/routing/suppression.h"
#include "features/alerting/states/alertstatesstore.h"
#include "features/alerting/states/storabletext.h"
#include "frames/alertvalues.h"
#include "platform/crypto/digest.h"

#include <QRegularExpression>
#include <QtEndian>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

const QString fromFiringAlerts = u" FROM alert_instance i WHERE org_id = ? AND state NOT IN ('Normal', 'Pending')"_s;

/// LIKE patterns, one of which every accepted value matches in its JSON form. Empty if there are none, as when an absent label is accepted.
QStringList likePatternsOf(const LabelMatcher &matcher)
{
    constexpr qsizetype maxLength = 200, maxAlternatives = 8;
    static const QRegularExpression simpleRegex(uR"(\A(?:[\w :/|-]|\\\.|\.[*+]?)*\z)"_s), mayBeEscaped(uR"([^\w :-]+)"_s);
    const QString value = QString::fromLatin1(matcher.value.data(), std::ssize(matcher.value));
    if (value.size() > maxLength)
        return {};
    QStringList patterns;
    if (matcher.op == LabelMatcher::Operator::Equal)
        patterns = {value};
    else if (matcher.op == LabelMatcher::Operator::Matches && simpleRegex.match(value).hasMatch())
        patterns = value.split(u'|');
    for (QString &pattern : patterns)
        pattern.replace(mayBeEscaped, u"%"_s);
    return patterns.size() > maxAlternatives || patterns.contains(u""_s) || patterns.contains(u"%"_s) ? QStringList() : patterns;
}

/// Returns " AND …" or nothing, and appends the parameters to @p values.
QString narrowToMatchers(const std::vector<LabelMatcher> &matchers, SqlValues &values)
{
    constexpr qsizetype maxMatchers = 3;
    QStringList conditions;
    for (const LabelMatcher &matcher : matchers) {
        QStringList alternatives;
        for (const QString &pattern : likePatternsOf(matcher)) {
            alternatives.append(u"labels LIKE ?"_s);
            values.emplace_back(u"%\""_s + pattern + u"\"%"_s);
            if (matcher.label == ruleUidLabel) {
                alternatives.append(u"rule_uid LIKE ?"_s);
                values.emplace_back(pattern);
            }
        }
        if (!alternatives.isEmpty())
            conditions.append(u" AND (%1)"_s.arg(alternatives.join(" OR "_L1)));
        if (conditions.size() == maxMatchers)
            break;
    }
    return conditions.join(QString());
}

QString narrowToInhibitors(const std::vector<InhibitRule> &rules, SqlValues &values)
{
    constexpr std::size_t maxPatterns = 32; // beyond that, parsing each alert is cheaper
    QStringList alternatives;
    SqlValues patterns;
    for (const InhibitRule &rule : rules) {
        const QString condition = narrowToMatchers(rule.source, patterns);
        if (condition.isEmpty() || patterns.size() > maxPatterns)
            return {};
        alternatives.append(u" OR 1 = 1"_s + condition);
    }
    values.insert(values.end(), patterns.begin(), patterns.end());
    return u" AND (1 = 0%1)"_s.arg(alternatives.join(QString()));
}

} // namespace

InhibitionMarks::InhibitionMarks(const NotificationConfig &config) : m_rules(config.inhibitRules)
{
    std::string sources;
    for (const InhibitRule &rule : m_rules)
        sources += matchersJson(rule.source);
    m_ruledOut = qFromBigEndian<qint64>(sha256(sources).constData()) | 1;
}

qint64 InhibitionMarks::of(const AlertInstance &instance) const
{
    if (m_rules.empty())
        return 0;
    const Labels labels = withRuleUid(instance.labels, instance.ruleUid);
    // The tree is the only label that can change in an existing row.
    const auto rulesOut = [&](const LabelMatcher &matcher) { return matcher.label != namedTreeLabel && !matches(matcher, labels); };
    return std::ranges::all_of(m_rules, [&](const InhibitRule &rule) { return std::ranges::any_of(rule.source, rulesOut); }) ? m_ruledOut
                                                                                                                             : 0;
}

Result<std::vector<AlertInstance>> FiringAlertsStore::candidates(OrgId orgId, const std::vector<LabelMatcher> &matchers,
                                                                 const std::string &fingerprint)
{
    SqlValues values{orgId};
    QString conditions = narrowToMatchers(matchers, values);
    if (!fingerprint.empty()) { // only the alerts of Prometheus rules have a fingerprint other than their hash
        conditions += u" AND (labels_hash = ? OR value LIKE ?)"_s;
        values.push_back(SqlValue::text(storableText(fingerprint)));
        values.push_back(SqlValue::text(std::string("%") + prometheusMathRefId + '%'));
    }
    return m_database.select(u"SELECT "_s + instanceColumns(u"i"_s) + fromFiringAlerts + conditions + u" ORDER BY rule_uid, labels_hash"_s,
                             values, [](const Row &row) { return readInstance(row); });
}

Result<std::vector<AlertInstance>> FiringAlertsStore::inhibiting(OrgId orgId, const NotificationConfig &config)
{
    SqlValues values;
    QStringList sides;
    for (const QString &comparison : {u"<"_s, u">"_s}) { // `<>` would not use the index
        values.insert(values.end(), {orgId, InhibitionMarks(config).ruledOut()});
        sides.append(u"SELECT labels, rule_uid, labels_hash, value%1 AND ruled_out_hash %2 ?%3"_s.arg(
            fromFiringAlerts, comparison, narrowToInhibitors(config.inhibitRules, values)));
    }
    std::vector<AlertInstance> sources;
    TRY(m_database.forEach(sides.join(" UNION ALL "_L1), values, [&](const Row &row) {
        Labels labels = withRuleUid(readLabels(row.utf8(0)), row.text(1));
        if (!mayInhibit(config, labels))
            return;
        AlertInstance &source = sources.emplace_back();
        source.labels = std::move(labels);
        source.ruleUid = row.text(1);
        source.labelsHash = row.utf8(2);
        source.value = row.utf8(3);
    }));
    std::ranges::sort(sources, {}, [](const AlertInstance &each) { return std::tie(each.ruleUid, each.labelsHash); });
    return sources;
}

} // namespace mdash
