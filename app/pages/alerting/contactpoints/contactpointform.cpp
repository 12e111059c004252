#include "pages/alerting/contactpoints/contactpointform.h"

#include "base/utf8.h"
#include "languages/servertexts.h"
#include "widgets/icons.h"
#include "widgets/page.h"

#include <QCoreApplication>
#include <QLineEdit>
#include <QPushButton>
#include <QUuid>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct PointTexts
{
    Q_DECLARE_TR_FUNCTIONS(ContactPointForm)
};

/// The uid is generated on the client, so that a save can be recognised even if its response was lost.
JsonTree blankIntegration()
{
    return JsonTree::object({{"uid", QUuid::createUuid().toString(QUuid::Id128).left(14).toStdString()},
                             {"type", "webhook"},
                             {"disableResolveMessage", false},
                             {"settings", JsonTree::object()},
                             {"secureFields", JsonTree::object()}});
}

JsonTree &integrationAt(JsonTree &draft, std::size_t position)
{
    return draft.at(integrationsKey).writableElements().at(position);
}

const JsonTree &settingOf(const JsonTree &settings, const std::string &name)
{
    const std::size_t dot = name.find('.');
    return settings.has(name) || dot == std::string::npos ? settings[name] : settingOf(settings[name.substr(0, dot)], name.substr(dot + 1));
}

/// A null @p value removes the setting.
void putSetting(JsonTree &settings, const std::string &name, const JsonTree &value)
{
    if (const std::size_t dot = name.find('.'); !settings.has(name) && dot != std::string::npos) {
        JsonTree inner = settings[name.substr(0, dot)];
        putSetting(inner, name.substr(dot + 1), value);
        setOrSkip(settings, name.substr(0, dot), inner);
    } else if (value.isNull()) {
        settings.remove(name);
    } else {
        settings.set(name, value);
    }
}

/// Provisioning files store key-value pairs as objects. The server also accepts them as `name: value` lines or as JSON text.
QString settingAsText(const JsonTree &value)
{
    QStringList lines;
    for (const auto &[name, member] : value.members()) {
        if (!member.isString() || member.text().find('\n') != std::string_view::npos)
            return routingText(value);
        lines.append(fromUtf8(name) + u": "_s + routingText(member));
    }
    return value.isObject() ? lines.join(u'\n') : routingText(value);
}

void addSecret(RoutingForm &form, const JsonTree &integration, std::size_t position, const NotifierOption &option, const QString &label)
{
    const bool isStored = integration["secureFields"].has(option.name);
    const QString typed = routingText(integration["secureSettings"][option.name]);
    const QString placeholder = isStored ? PointTexts::tr("Stored, and not shown") : QString();
    const auto store = [position, name = option.name](JsonTree &draft, const QString &text) {
        setOrSkip(integrationAt(draft, position).at("secureSettings"), name, text.toStdString());
    };
    if (option.element == "textarea"_L1)
        form.addLines(label, typed, placeholder, store);
    else
        form.addLine(label, typed, placeholder, store)->setEchoMode(QLineEdit::Password);
    if (isStored) {
        form.addSwitch(PointTexts::tr("Remove the stored value: %1").arg(serverText(option.label)),
                       !integration["secureFields"][option.name].boolean(),
                       [position, name = option.name](JsonTree &draft, bool isRemoved) {
                           integrationAt(draft, position).at("secureFields").set(name, !isRemoved);
                       });
    }
}

void requireSetting(RoutingForm &form, std::size_t position, const NotifierOption &option)
{
    form.addCheck([position, name = option.name, label = serverText(option.label)](JsonTree draft) {
        const JsonTree &integration = integrationAt(draft, position);
        const bool isSet = !settingOf(integration["settings"], name).isNull() || integration["secureSettings"][name].truthy() ||
                           integration["secureFields"][name].truthy();
        return isSet ? QString() : PointTexts::tr("%1 is required.").arg(label);
    });
}

void addSetting(RoutingForm &form, const JsonTree &integration, std::size_t position, const NotifierOption &option,
                const QStringList &others)
{
    const QString label = option.isRequired ? PointTexts::tr("%1 (required)").arg(serverText(option.label)) : serverText(option.label);
    const QString text = settingAsText(settingOf(integration["settings"], option.name));
    const auto store = [position, name = option.name](JsonTree &draft, const QString &typed) {
        putSetting(integrationAt(draft, position).at("settings"), name, typed.isEmpty() ? JsonTree() : JsonTree(typed.toStdString()));
    };
    if (option.isRequired && option.standard.isEmpty())
        requireSetting(form, position, option);
    if (option.isSecret) {
        addSecret(form, integration, position, option, label);
    } else if (option.name == "fallbackTo") {
        form.addChoice(label, choicesAfter(PointTexts::tr("The next integration"), others), text, store);
    } else if (option.choices) {
        QStringList values;
        std::ranges::transform(*option.choices, std::back_inserter(values), &NotifierChoice::value);
        const QString defaultValue = option.standard.isEmpty() ? u"–"_s : PointTexts::tr("Default (%1)").arg(option.standard);
        form.addChoice(label, choicesAfter(defaultValue, values), text, store);
    } else if (option.element == "checkbox"_L1) {
        form.addSwitch(label, (text.isEmpty() ? option.standard : text).toLower() == "true"_L1,
                       [position, name = option.name](JsonTree &draft, bool isOn) {
                           putSetting(integrationAt(draft, position).at("settings"), name, isOn);
                       });
    } else if (option.element == "textarea"_L1 || text.contains(u'\n')) {
        form.addLines(label, text, option.standard, store);
    } else {
        form.addLine(label, text, option.standard, store);
    }
    form.addHint(serverText(option.description));
}

/// Empty if the setting belongs to the group before it.
QString groupBeginningAt(std::string_view setting)
{
    const std::pair<std::string_view, QString> groups[] = {
        {"payload", PointTexts::tr("Payload")},         {"hmacConfig.", PointTexts::tr("Signature")},
        {"http_config.oauth2.", u"OAuth 2.0"_s},        {"tlsConfig.", u"TLS"_s},
        {"http_config.", PointTexts::tr("Connection")}, {"delivery", PointTexts::tr("Delivery")}};
    const auto *found = std::ranges::find_if(groups, [setting](const auto &group) { return setting.starts_with(group.first); });
    return found == std::end(groups) ? QString() : found->second;
}

void addIntegrationType(RoutingForm &form, const QString &type, std::size_t position, const std::vector<ListedNotifier> &notifiers)
{
    RoutingForm::Choices types;
    for (const ListedNotifier &each : notifiers)
        types.append({each.type, each.name});
    const auto store = [position](JsonTree &draft, const QString &chosen) {
        JsonTree &integration = integrationAt(draft, position);
        integration.set("type", chosen.toStdString());
        for (const char *key : {"settings", "secureFields", "secureSettings"})
            integration.set(key, JsonTree::object());
    };
    form.addChoice(PointTexts::tr("Type"), types, type, store, true);
}

void addIntegration(RoutingForm &form, const JsonTree &integration, std::size_t position, const ContactPointEnvironment &around)
{
    const QString type = routingText(integration["type"]);
    form.addHeading(PointTexts::tr("Integration %1").arg(position + 1));
    addIntegrationType(form, type, position, around.notifiers);
    if (const auto notifier = std::ranges::find(around.notifiers, type, &ListedNotifier::type); notifier != around.notifiers.end()) {
        form.addHint(serverText(notifier->description));
        QString group;
        for (const NotifierOption &option : notifier->options) {
            if (const QString title = groupBeginningAt(option.name); !title.isEmpty() && std::exchange(group, title) != title)
                form.addHeading(title);
            addSetting(form, integration, position, option, around.contactPoints);
        }
    }
    form.addSwitch(
        PointTexts::tr("Send resolved notifications"), !integration["disableResolveMessage"].boolean(),
        [position](JsonTree &draft, bool notifiedSet) { integrationAt(draft, position).set("disableResolveMessage", !notifiedSet); });
    auto *test = changesCluster(new QPushButton(icon(u"send"_s), PointTexts::tr("Send a test")));
    test->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    form.addField({}, test);
    QObject::connect(test, &QPushButton::clicked, &form, [position, run = around.test] { run(position); });
    form.addButton(u"x"_s, PointTexts::tr("Remove integration %1").arg(position + 1), [position](JsonTree &draft) {
        JsonTree::Array &all = draft.at(integrationsKey).writableElements();
        all.erase(all.begin() + static_cast<std::ptrdiff_t>(position));
    });
}

} // namespace

JsonTree blankContactPoint()
{
    return JsonTree::object({{"name", ""}, {std::string(integrationsKey), JsonTree::array({blankIntegration()})}});
}

void fillContactPoint(RoutingForm &form, const JsonTree &draft, const ContactPointEnvironment &around)
{
    form.addName(draft);
    for (std::size_t position = 0; const JsonTree &integration : draft[integrationsKey].elements())
        addIntegration(form, integration, position++, around);
    form.addButton(u"plus"_s, PointTexts::tr("Add integration"),
                   [](JsonTree &point) { point.at(integrationsKey).append(blankIntegration()); });
}

} // namespace mdash::console
