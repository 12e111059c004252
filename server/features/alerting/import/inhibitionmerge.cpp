#include "features/alerting/import/inhibitionmerge.h"

#include "api/codec/describedjson.h"
#include "base/asciitext.h"
#include "base/utf8.h"
#include "features/alerting/routing/inhibitrules.h"
#include "features/alerting/routing/matchertext.h"
#include "features/alerting/routing/policyjson.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// In the format that parseMatchers() reads.
/// Calls @p edit with each stored rule and its JSON, which it may change or clear. Then appends the @p added rules that are not present
/// yet.
void editInhibitRules(NotificationDocument &document, const std::function<void(InhibitRule, std::string &)> &edit,
                      const std::set<std::string> &added)
{
    const auto others = JsonDocument::parse(document.otherSettings);
    const JsonValue stored = others ? others->root()["inhibit_rules"] : JsonValue();
    const auto rules = readInhibitRules(stored);
    if (!rules || (rules->empty() && added.empty()))
        return;
    std::vector<RawJson> all;
    std::set<std::string> missing = added;
    for (std::size_t i = 0; const JsonValue &each : stored.elements()) {
        std::string json = each.json();
        missing.erase(inhibitRuleJson(rules->at(i)));
        edit(rules->at(i++), json);
        if (!json.empty())
            all.push_back({json});
    }
    for (const std::string &json : missing)
        all.push_back({json});
    document.otherSettings = withMembersOfObject(document.otherSettings, {{"inhibit_rules", jsonOf(all)}});
}

} // namespace

QStringList mergeInhibitRules(NotificationDocument &document, ImportOrigin &origin, std::vector<InhibitRule> rules, bool isScoped)
{
    const LabelMatcher ours{originLabel, LabelMatcher::Operator::Equal, origin.name().toStdString()};
    std::set<std::string> wanted;
    for (InhibitRule &rule : rules) {
        if (isScoped) {
            rule.source.push_back(ours);
            rule.target.push_back(ours);
        }
        wanted.insert(inhibitRuleJson(rule));
    }
    std::set<std::string> written = wanted;
    QStringList removed;
    const auto dropPrevious = [&](const InhibitRule &rule, std::string &json) {
        const std::string content = inhibitRuleJson(rule);
        written.erase(content);
        if (!wanted.contains(content) && origin.wrote({u"inhibit"_s, fromUtf8(content)})) {
            removed.append(fromUtf8(content));
            json.clear();
        }
    };
    editInhibitRules(document, dropPrevious, wanted);
    for (const std::string &content : written)
        origin.writes({u"inhibit"_s, fromUtf8(content)});
    return removed;
}

void isolateInhibitRules(NotificationDocument &document, const QString &origin, bool isIsolated)
{
    const LabelMatcher isolate{originLabel, LabelMatcher::Operator::NotEqual, origin.toStdString()};
    const auto edit = [&](InhibitRule rule, std::string &json) {
        const bool isNew = isIsolated && std::ranges::count(rule.source, isolate.label, &LabelMatcher::label) == 0;
        if (isNew)
            rule.source.push_back(isolate);
        if (isNew || (!isIsolated && std::erase(rule.source, isolate) > 0))
            json = inhibitRuleJson(rule);
    };
    editInhibitRules(document, edit, {});
}

} // namespace mdash
