#include "pages/alerting/policies/policyform.h"

#include "pages/alerting/common/matcherfields.h"
#include "pages/alerting/policies/policyrows.h"
#include "widgets/formcheck.h"

#include <QCoreApplication>
#include <QLineEdit>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct PolicyFormTexts
{
    Q_DECLARE_TR_FUNCTIONS(PolicyForm)
};

RoutingForm::Store<QString> policyTextAt(const PolicyPath &path, const char *key)
{
    return [path, key](JsonTree &root, const QString &text) { setOrSkip(policyAt(root, path), key, text.toStdString()); };
}

RoutingForm::Store<QStringList> policyListAt(const PolicyPath &path, const char *key)
{
    return [path, key](JsonTree &root, const QStringList &texts) { setOrSkip(policyAt(root, path), key, routingArray(texts)); };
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
    form.addField(PolicyFormTexts::tr("Matching labels (none: every alert)"), fields);
    QObject::connect(fields, &MatcherFields::edited, &form, [&form, fields, path] {
        JsonTree typed = JsonTree::array();
        for (const ListedMatcher &each : fields->matchers())
            typed.append(routingArray({each.name, matcherSignOf(each), each.value}));
        Q_EMIT form.edited([path, typed](JsonTree &root) { setOrSkip(policyAt(root, path), "object_matchers", typed); }, fields);
    });
}

InheritedSettings settingsAbove(const JsonTree &root, const PolicyPath &path)
{
    InheritedSettings settings;
    const auto listed = readResponse<ListedPolicy>(root.json());
    const ListedPolicy *policy = listed ? &*listed : nullptr;
    for (auto it = path.begin(); policy && it != path.end(); ++it) {
        settings = settings.below(*policy);
        policy = *it < std::ssize(policy->routes) ? &policy->routes[static_cast<std::size_t>(*it)] : nullptr;
    }
    return settings;
}

void addGrouping(RoutingForm &form, const JsonTree &policy, const PolicyPath &path, const InheritedSettings &above)
{
    const QString unset = path.empty() ? PolicyFormTexts::tr("Default: %1") : PolicyFormTexts::tr("Inherited: %1");
    form.addWords(PolicyFormTexts::tr("Group by"), routingTexts(policy["group_by"]),
                  above.groupBy.isEmpty() ? QString() : unset.arg(above.groupBy), policyListAt(path, "group_by"));
    form.addHint(PolicyFormTexts::tr("Labels, separated by commas. Use ... to group by all labels."));
    const std::tuple<const char *, QString, QString> spans[] = {
        {"group_wait", PolicyFormTexts::tr("Group wait"), above.groupWait},
        {"group_interval", PolicyFormTexts::tr("Group interval"), above.groupInterval},
        {"repeat_interval", PolicyFormTexts::tr("Repeat interval"), above.repeatInterval}};
    for (const auto &[key, label, inherited] : spans) {
        const QLineEdit *field = form.addLine(label, routingText(policy[key]), unset.arg(inherited), policyTextAt(path, key));
        form.addCheck([field](const JsonTree &) { return durationProblem(field->accessibleName(), field->text()); });
    }
    form.addHint(PolicyFormTexts::tr("Durations such as 30s, 5m or 4h."));
}

} // namespace

JsonTree &policyAt(JsonTree &root, const PolicyPath &path)
{
    JsonTree *policy = &root;
    for (const qint64 position : path) {
        if (position >= std::ssize((*policy)["routes"].elements()))
            break;
        policy = &policy->at("routes").writableElements()[static_cast<std::size_t>(position)];
    }
    return *policy;
}

void fillPolicy(RoutingForm &form, JsonTree draft, const PolicyPath &path, const JsonTree &document)
{
    const InheritedSettings above = settingsAbove(draft, path);
    const JsonTree &policy = policyAt(draft, path);
    const std::optional<QString> treeName = treeNameOf(policy);
    const bool isRoot = path.empty() || treeName;
    form.addHint(PolicyFormTexts::tr("You are editing the selected policy. Save stores the whole tree."));
    if (treeName)
        form.addLine(PolicyFormTexts::tr("Name of the tree"), *treeName, {},
                     [path](JsonTree &root, const QString &name) { setTreeName(policyAt(root, path), name); });
    if (!isRoot)
        addMatchers(form, policy, path);
    auto points = choicesAfter(PolicyFormTexts::tr("Inherited: %1").arg(above.receiver), routingNames(document, RoutingKind::ContactPoint));
    form.addChoice(PolicyFormTexts::tr("Contact point"), points.mid(isRoot ? 1 : 0), routingText(policy["receiver"]),
                   policyTextAt(path, "receiver"));
    if (!isRoot) {
        form.addSwitch(PolicyFormTexts::tr("Continue matching subsequent sibling policies"), policy["continue"].boolean(),
                       [path](JsonTree &root, bool shouldContinue) { setOrSkip(policyAt(root, path), "continue", shouldContinue); });
    }
    addGrouping(form, policy, path, treeName ? InheritedSettings{.groupBy = above.groupBy} : above);
    if (const QStringList muteTimings = routingNames(document, RoutingKind::MuteTiming); !muteTimings.isEmpty()) {
        for (const auto &[key, label] : {std::pair("mute_time_intervals", PolicyFormTexts::tr("Mute timings")),
                                         std::pair("active_time_intervals", PolicyFormTexts::tr("Active timings"))})
            form.addCheckBoxes(label, muteTimings, routingTexts(policy[key]), policyListAt(path, key));
    }
}

} // namespace mdash::console
