#include "features/alerting/routing/inhibitrules.h"

#include "api/codec/describedjson.h"
#include "features/alerting/routing/matchertext.h"
#include "features/alerting/routing/policyjson.h"
#include "platform/crypto/digest.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

std::string inhibitRuleJson(const InhibitRule &rule)
{
    std::map<std::string, std::vector<std::string>> members{{"equal", rule.equal}};
    for (const auto &[name, matchers] : {std::pair("source_matchers", &rule.source), std::pair("target_matchers", &rule.target)}) {
        for (const LabelMatcher &each : *matchers)
            members[name].push_back(quotedMatcherText(each));
    }
    return jsonOf(members);
}

std::vector<StoredInhibitRule> storedInhibitRules(const NotificationDocument &document)
{
    std::vector<StoredInhibitRule> rules;
    const auto others = JsonDocument::parse(document.otherSettings);
    for (const JsonValue &each : others ? others->root()["inhibit_rules"].elements() : std::vector<JsonValue>()) {
        const QString provenance = each["provenance"].text();
        rules.push_back({each["name"].text(u"rule-"_s + QString::fromLatin1(sha256Hex(each.json()).first(12))),
                         QStringList{u"api"_s, u"file"_s}.contains(provenance) ? provenance : QString(),
                         readInhibitRule(each, {}, ReadFrom::Storage).value_or(InhibitRule()), each.json()});
    }
    return rules;
}

void setInhibitRule(NotificationDocument &document, const QString &name, std::string json)
{
    std::vector<RawJson> all;
    for (const StoredInhibitRule &each : storedInhibitRules(document))
        all.push_back({each.name == name ? std::exchange(json, {}) : each.json});
    all.push_back({json});
    std::erase_if(all, [](const RawJson &each) { return each.text.empty(); });
    document.otherSettings = withMembersOfObject(document.otherSettings, {{"inhibit_rules", jsonOf(all)}});
}

} // namespace mdash
