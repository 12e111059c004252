#include "pages/alerting/policies/policyform.h"

#include "pages/alerting/common/matcherfields.h"

#include <QCoreApplication>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct PolicyFormTexts
{
    Q_DECLARE_TR_FUNCTIONS(PolicyForm)
};

RoutingForm::Store<QString> policyTextAt(const PolicyPath &path, const char *key)
{
    return [path, key](JsonTree &root, const QString &text) { setOrLeaveOut(policyAt(root, path), key, text.toStdString()); };
}

RoutingForm::Store<QStringList> policyListAt(const PolicyPath &path, const char *key)
{
    return [path, key](JsonTree &root, const QStringList &texts) { setOrLeaveOut(policyAt(root, path), key, routingArray(texts)); };
}

void addMatchers(RoutingForm &form, const JsonTree &policy, const PolicyPath &path)
{
    std::vector<ListedMatcher> matchers;
    for (const JsonTree &each : policy["object_matchers"].elements()) {
        const QStringList parts = routingTexts(each);
        matchers.push_back(listedMatcherOf(parts.value(0), parts.value(1), parts.value(2)));
    }
    auto *fields = new MatcherFields(MatcherFields::Kind::Matchers, &form);
    fields->setMatchers(matchers);
    form.addField(PolicyFormTexts::tr("Takes alerts with these labels; without any, every alert"), fields);
    QObject::connect(fields, &MatcherFields::edited, &form, [&form, fields, path] {
        JsonTree typed = JsonTree::array();
        for (const ListedMatcher &each : fields->matchers())
            typed.append(routingArray({each.name, matcherSignOf(each), each.value}));
        Q_EMIT form.edited([path, typed](JsonTree &root) { setOrLeaveOut(policyAt(root, path), "object_matchers", typed); }, fields);
    });
}

void addGrouping(RoutingForm &form, const JsonTree &policy, const PolicyPath &path)
{
    const QString unset = path.empty() ? PolicyFormTexts::tr("The node's default") : PolicyFormTexts::tr("As the policy above");
    form.addWords(PolicyFormTexts::tr("Group by"), routingTexts(policy["group_by"]), path.empty() ? QString() : unset,
                  policyListAt(path, "group_by"));
    form.addHint(PolicyFormTexts::tr("Labels, separated by commas. Three dots stand for all labels."));
    const std::pair<const char *, QString> spans[] = {{"group_wait", PolicyFormTexts::tr("Wait before the first message")},
                                                      {"group_interval", PolicyFormTexts::tr("Interval between messages about changes")},
                                                      {"repeat_interval", PolicyFormTexts::tr("Repeat what has not changed after")}};
    for (const auto &[key, label] : spans)
        form.addLine(label, routingText(policy[key]), unset, policyTextAt(path, key));
    form.addHint(PolicyFormTexts::tr("Durations such as 30s, 5m or 4h."));
}

} // namespace

JsonTree &policyAt(JsonTree &root, const PolicyPath &path)
{
    JsonTree *policy = &root;
    for (const qint64 place : path) {
        if (place >= std::ssize((*policy)["routes"].elements()))
            break;
        policy = &policy->at("routes").writableElements()[static_cast<std::size_t>(place)];
    }
    return *policy;
}

void fillPolicy(RoutingForm &form, JsonTree draft, const PolicyPath &path, const JsonTree &document)
{
    const JsonTree &policy = policyAt(draft, path);
    const bool isRoot = path.empty();
    form.addHint(PolicyFormTexts::tr("These fields are of the policy that is selected in the tree. Save stores the whole tree."));
    if (!isRoot)
        addMatchers(form, policy, path);
    auto points = choicesAfter(PolicyFormTexts::tr("As the policy above"), routingNames(document, RoutingKind::ContactPoint));
    form.addChoice(PolicyFormTexts::tr("Contact point"), points.mid(isRoot ? 1 : 0), routingText(policy["receiver"]),
                   policyTextAt(path, "receiver"));
    if (!isRoot) {
        form.addSwitch(PolicyFormTexts::tr("Go on to the following policies"), policy["continue"].boolean(),
                       [path](JsonTree &root, bool goesOn) { setOrLeaveOut(policyAt(root, path), "continue", goesOn); });
    }
    addGrouping(form, policy, path);
    if (const QStringList timings = routingNames(document, RoutingKind::Timing); !timings.isEmpty()) {
        for (const auto &[key, label] : {std::pair("mute_time_intervals", PolicyFormTexts::tr("Muted during")),
                                         std::pair("active_time_intervals", PolicyFormTexts::tr("Active only during"))})
            form.addTicks(label, timings, routingTexts(policy[key]), policyListAt(path, key));
    }
}

} // namespace mdash::console
