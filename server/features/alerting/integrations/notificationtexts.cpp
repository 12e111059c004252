#include "features/alerting/integrations/notificationtexts.h"

#include "base/asciitext.h"
#include "base/utf8.h"
#include "features/alerting/integrations/servicetext.h"
#include "features/alerting/templates/builtintemplates.h"
#include "features/alerting/templates/templatefunctions.h"
#include "features/alerting/templates/templatelibrary.h"
#include "platform/work/work.h"

#include <array>

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

constexpr std::size_t maxLineTextLength = 4u << 10, maxMessageTextLength = 48u << 10, maxDocumentTextLength = 384u << 10,
                      spaceForAllTexts = 512u << 10;
constexpr qint64 budgetsOfMessage = 4; // this many of a notification's templates may exhaust their steps
constexpr std::string_view customPayload = "payload.template";

bool isOneOfSettings(std::string_view name, std::initializer_list<std::string_view> names)
{
    return std::ranges::find(names, name) != names.end();
}

/// How to keep a value from becoming a link or a mention. Null if the service is not a chat that has them.
tmpl::Escape escapeInChatOf(tmpl::Escape ofBuiltInText)
{
    if (ofBuiltInText == escapedAngles)
        return escapedAngles;
    const bool isMarkdown = ofBuiltInText == escapedForChat || ofBuiltInText == escapedLinks || ofBuiltInText == escapedForTeams;
    return isMarkdown ? escapedForChat : nullptr;
}

/// @p member is the name of the text within a setting that has several, otherwise empty.
tmpl::Syntax syntaxOfSetting(const IntegrationSettings &settings, std::string_view setting, std::string_view member)
{
    using enum tmpl::Syntax;
    const std::string name = lowered(member.empty() ? setting : member);
    if (std::ranges::any_of(std::array{"url", "link", "href", "src", "_icon"}, [&](const char *end) { return name.ends_with(end); }))
        return Link;
    if (setting == "addresses")
        return Addresses;
    if (setting == "responders") // in Grafana's format, only `teams` is a list
        return member == "teams" || !settings.text(setting).starts_with('[') ? Names : Text;
    if (isOneOfSettings(setting, {"mentionUsers", "mentionGroups", "device", "to_user", "to_party", "to_tag"}))
        return Names;
    const tmpl::Escape escape = settings.ask(&IntegrationType::escape);
    const bool isMessage = setting == settings.type().messageOption;
    const bool isShown = isOneOfSettings(name, {"text", "pretext", "footer", "fallback", "message_text", "props.card", "sectiontitle"}) ||
                         (setting != "actions" && isOneOfSettings(member, {"title", "value"}));
    if (escapeInChatOf(escape) && (isMessage || isShown))
        return Chat;
    return setting == "html" || (isMessage && escape) ? Text : Json;
}

class SettingsRenderer
{
public:
    SettingsRenderer(const NotificationData &data, const IntegrationSettings &settings, TemplateLibrary &library)
        : m_data(data), m_settings(settings), m_library(library), m_bounds(messageRunOptions(data, library.definitions())),
          m_steps(budgetsOfMessage * m_bounds.steps)
    {
        const std::size_t limit = settings.isSet(customPayload) ? data.subject.maxAlerts : 0;
        m_dot = dotWith(limit > 0 ? std::min(limit, data.alerts.size()) : data.alerts.size());
    }

    NotificationTexts render()
    {
        const IntegrationType &type = m_settings.type();
        const tmpl::Escape escape = m_settings.ask(&IntegrationType::escape);
        NotificationTexts texts;
        if (m_data.subject.usesDefaultText)
            m_failures.append(QString(defaultTextNote));
        else
            workFailPoint(FailPoint::WorkTemplate);
        texts.title = textOf({type.titleOption, defaultTitleTemplate, maxLineTextLength});
        const bool escapesValues = m_settings.ask(&IntegrationType::escapesValues);
        const std::string message = textOf({type.messageOption, defaultMessageTemplate, maxMessageTextLength, escape, escapesValues});
        texts.others = otherTexts();
        texts.notes = notes();
        texts.message = withNotes(message, escape);
        return texts;
    }

private:
    struct Field
    {
        std::string_view name, standard;
        std::size_t maxLength = 0;
        tmpl::Escape escape = nullptr; // for the output of built-in templates
        bool escapesValues = false; // also escape values that a user's template inserts
        std::string_view member{}; // within the setting
    };

    [[nodiscard]] tmpl::Value dotWith(std::size_t alertCount) const
    {
        const SettingPairs variables = m_settings.pairs("payload.vars");
        return m_data.dot(alertCount, {variables.begin(), variables.end()});
    }

    [[nodiscard]] QStringList notes() const
    {
        QStringList all = m_data.subject.notes + englishOf(m_failures);
        if (std::ranges::any_of(m_data.alerts, &NotificationAlert::isMoved))
            all.prepend(u"Moved, not recovered: what is shown as resolved may still be firing, but is no longer routed here."_s);
        return all;
    }

    [[nodiscard]] std::string withNotes(const std::string &message, tmpl::Escape escape) const
    {
        const std::string lead = notes().isEmpty() ? std::string() : notes().join(u'\n').toStdString() + "\n\n";
        return (escape ? escape(lead) : lead) + message;
    }

    std::string otherTexts()
    {
        using enum IntegrationOption::Kind;
        const IntegrationType &type = m_settings.type();
        std::string out;
        JsonWriter json(out);
        json.beginObject();
        for (const IntegrationOption &option : type.options) {
            if (option.kind == TemplatePairs) {
                json.key(option.name).beginArray();
                for (const auto &[name, source] : m_settings.pairs(option.name)) {
                    const bool hasTemplateNames = option.name == "responders" || option.name == "attributes";
                    json.beginArray().value(hasTemplateNames ? textOf({option.name, {}, maxLineTextLength}, name) : name);
                    json.value(textOf({.name = option.name, .maxLength = maxMessageTextLength, .member = name}, source)).endArray();
                }
                json.endArray();
            } else if (option.kind == TemplateJson && m_settings.isSet(option.name)) {
                if (const auto structure = m_settings.structure(option.name))
                    writeExpanded(json.key(option.name), option.name, {}, structure->root());
            } else if (option.isTemplate() && option.name != type.titleOption && option.name != type.messageOption) {
                const std::string text =
                    textOf({option.name, option.standard, option.kind == Template ? maxLineTextLength : maxDocumentTextLength,
                            option.name == "html" ? tmpl::escapedHtml : nullptr, option.name == "html"});
                if (!text.empty())
                    json.member(option.name, text);
            }
        }
        if (m_settings.text("addresses").find("{{") != std::string::npos)
            json.member("addresses", textOf({"addresses", {}, maxMessageTextLength}));
        if (type.isMail() && !m_data.subject.usesDefaultText && isMessageRedefined())
            json.member(redefinedMessageMark, "true");
        json.endObject();
        return out == "{}" ? std::string() : out;
    }

    void writeExpanded(JsonWriter &json, std::string_view setting, std::string_view key, const JsonValue &value)
    {
        if (value.isObject()) {
            json.beginObject();
            for (const auto &[name, member] : value.members())
                writeExpanded(json.key(name), setting, name, member);
            json.endObject();
        } else if (value.isArray()) {
            json.beginArray();
            for (const JsonValue &element : value.elements())
                writeExpanded(json, setting, key, element);
            json.endArray();
        } else if (value.isString()) {
            json.value(textOf({.name = setting, .maxLength = maxMessageTextLength, .member = key}, std::string(value.string())));
        } else {
            json.raw(value.json());
        }
    }

    [[nodiscard]] bool isMessageRedefined() const
    {
        return std::ranges::any_of(std::array{"default.message", "__text_alert_list", "__text_pairs"},
                                   [&](const char *name) { return !m_library.definitions().at(name)->isBuiltIn; });
    }

    std::string textOf(const Field &field)
    {
        return textOf(field, field.name.empty() ? std::string(field.standard) : m_settings.text(field.name));
    }

    std::string textOf(const Field &field, const std::string &source)
    {
        if (source.empty())
            return {};
        tmpl::RunOptions options = m_bounds;
        options.isHtmlDocument = field.name == "html";
        options.maxOutputLength = std::min(field.maxLength, m_remaining);
        options.escape = field.escape;
        options.escapesValues = field.escapesValues;
        options.syntax = field.name.empty() ? tmpl::Syntax::Text : syntaxOfSetting(m_settings, field.name, field.member);
        options.escapeInChat = escapeInChatOf(m_settings.ask(&IntegrationType::escape));
        if (source.find("{{") != std::string::npos)
            options.steps = std::clamp<qint64>(m_steps, 0, options.steps);
        const bool mayChooseRecipient = field.name == "addresses" || (field.standard.empty() && field.maxLength == maxLineTextLength);
        const bool isReplaced = m_data.subject.usesDefaultText && !mayChooseRecipient && source.find("{{") != std::string::npos;
        auto text = isReplaced ? std::string() : expand(field, source, options);
        if (!text)
            recordFailure(field, text.error());
        // Services reject a notification if its text, or another field that has a default, is empty.
        if (!text || isReplaced || (text->empty() && !m_settings.type().allowsEmptyTexts && !m_settings.mayBeEmpty(field.name))) {
            options.steps = m_bounds.steps;
            options.definitions = &tmpl::builtInDefinitions();
            text = expand(field, std::string(field.standard), options);
        }
        return std::move(text).value_or(std::string());
    }

    tl::expected<std::string, tmpl::Failure> expand(const Field &field, const std::string &source, const tmpl::RunOptions &options)
    {
        tmpl::Run run(options);
        auto text = m_library.read(source).and_then([&](const tmpl::Template &read) { return run.expand(read, m_dot); });
        m_steps -= run.steps();
        if (!text)
            return text;
        if (run.isCut() && field.name == customPayload)
            return tl::unexpected(
                tmpl::Failure{userText("templates.outputTooLarge", u"the output is larger than %1 bytes"_s, options.maxOutputLength)});
        std::string shown = std::string(trimmed(*text)) + (run.isCut() ? "…" : "");
        const bool mayDropAlerts = field.maxLength > maxLineTextLength && field.name != "addresses" && m_data.changedCount > 0 &&
                                   m_data.changedCount < m_data.alerts.size();
        if (mayDropAlerts && (run.isCut() || exceedsServiceLimit(field, shown)))
            shown = textOfChangedAlerts(source, options).value_or(shown);
        m_remaining -= std::min(m_remaining, shown.size());
        return shown;
    }

    [[nodiscard]] bool exceedsServiceLimit(const Field &field, const std::string &text) const
    {
        const IntegrationType &type = m_settings.type();
        if (field.name != type.messageOption)
            return false;
        const std::string message = withNotes(text, field.escape);
        return type.isTooLong ? type.isTooLong(m_settings, message) : truncateMessage(message, type) != message;
    }

    /// Sorting the changed alerts first would not keep them from being cut off, because most templates list resolved alerts last. Returns
    /// nullopt if the template shows nothing for them.
    std::optional<std::string> textOfChangedAlerts(const std::string &source, const tmpl::RunOptions &options)
    {
        tmpl::Run run(options);
        const auto text = run.expand(*m_library.read(source), dotWith(m_data.changedCount));
        m_steps -= run.steps();
        if (!text || trimmed(*text).empty())
            return std::nullopt;
        const std::string omitted = "\n\nOther alerts still firing: " + std::to_string(m_data.alerts.size() - m_data.changedCount);
        return std::string(trimmed(*text)) + (run.isCut() ? "…" : "") + omitted;
    }

    void recordFailure(const Field &field, const tmpl::Failure &failure)
    {
        constexpr qsizetype maxNotes = 3;
        const std::string cause = failure.isLimit || m_library.problem().empty() ? std::string() : "; " + m_library.problem();
        if (m_failures.size() < maxNotes)
            m_failures.append(userText("integrations.templateFailed",
                                       u"The template of \"%1\" failed, so the built-in text is used (%2)."_s,
                                       field.name.empty() ? field.standard : field.name, failure.text() + fromUtf8(cause)));
    }

    const NotificationData &m_data;
    const IntegrationSettings &m_settings;
    TemplateLibrary &m_library;
    const tmpl::RunOptions m_bounds;
    tmpl::Value m_dot;
    qint64 m_steps; // remaining steps, as m_remaining counts bytes
    std::size_t m_remaining = spaceForAllTexts;
    UserTextList m_failures;
};

} // namespace

tmpl::RunOptions messageRunOptions(const NotificationData &data, const tmpl::Definitions &definitions)
{
    return {.steps = std::min<qint64>(50'000 + 2'000 * std::ssize(data.alerts), 2'000'000),
            .maxOutputLength = maxMessageTextLength,
            .definitions = &definitions,
            .rootUrl = data.subject.rootUrl,
            .orgId = data.subject.orgId.value};
}

NotificationTexts notificationTexts(const NotificationData &data, const IntegrationSettings &settings)
{
    static const TemplateLibrary::Files none;
    const NotificationConfig *config = data.subject.config;
    return SettingsRenderer(data, settings, TemplateLibrary::of(data.subject.orgId, config ? config->templates : none)).render();
}

} // namespace mdash
