#include "features/alerting/integrations/messagetexts.h"

#include "base/utf8.h"
#include "features/alerting/integrations/servicetext.h"
#include "features/alerting/templates/builtintemplates.h"
#include "features/alerting/templates/templatefunctions.h"
#include "features/alerting/templates/templatelibrary.h"

#include <array>

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

constexpr std::size_t longestLineText = 4u << 10, longestMessageText = 48u << 10, longestDocumentText = 384u << 10,
                      roomForAllTexts = 512u << 10;
constexpr qint64 budgetsOfMessage = 4; // so many of its templates may use up their steps
constexpr std::string_view customPayload = "payload.template";

tmpl::Escape escapeOfService(const IntegrationSettings &settings)
{
    const std::string_view type = settings.type().type;
    if (type == "slack" || type == "googlechat")
        return escapedAngles;
    if (type == "discord" || type == "teams")
        return escapedLinks;
    if (type == "pushover")
        return settings.isOnUnlessSet("html", false) ? tmpl::escapedHtml : nullptr;
    const std::string mode = type == "telegram" ? settings.text("parse_mode") : std::string();
    return mode == "HTML" ? tmpl::escapedHtml : mode == "Markdown" ? escapedMarkdown : mode == "MarkdownV2" ? escapedMarkdownV2 : nullptr;
}

class SettingsRenderer
{
public:
    SettingsRenderer(const MessageData &data, const IntegrationSettings &settings, TemplateLibrary &library)
        : m_data(data), m_settings(settings), m_library(library), m_bounds(messageRunOptions(data, library.definitions())),
          m_steps(budgetsOfMessage * m_bounds.steps)
    {
        const SettingPairs variables = settings.pairs("payload.vars");
        const std::size_t most = settings.isSet(customPayload) ? data.subject.mostAlerts : 0;
        m_dot = data.dot(most > 0 ? std::min(most, data.alerts.size()) : data.alerts.size(), {variables.begin(), variables.end()});
    }

    MessageTexts render()
    {
        const IntegrationType &type = m_settings.type();
        const tmpl::Escape escape = escapeOfService(m_settings);
        MessageTexts texts;
        texts.title = textOf({type.titleOption, defaultTitleTemplate, longestLineText});
        const bool escapesValues = type.type == "telegram" && escape == tmpl::escapedHtml && m_settings.isOnUnlessSet("escapeValues", true);
        const std::string message = textOf({type.messageOption, defaultMessageTemplate, longestMessageText, escape, escapesValues});
        texts.others = otherTexts();
        texts.notes = m_data.subject.notes + m_failures;
        const std::string notes = texts.notes.isEmpty() ? std::string() : texts.notes.join(u'\n').toStdString() + "\n\n";
        texts.message = (escape ? escape(notes) : notes) + message;
        return texts;
    }

private:
    struct Field
    {
        std::string_view name, standard;
        std::size_t longest = 0;
        tmpl::Escape escape = nullptr; // for what built-in templates write
        bool escapesValues = false; // and for what a user's template inserts
    };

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
                    json.beginArray().value(option.name == "responders" ? textOf({option.name, {}, longestLineText}, name) : name);
                    json.value(textOf({option.name, {}, longestMessageText}, source)).endArray();
                }
                json.endArray();
            } else if (option.isTemplate() && option.name != type.titleOption && option.name != type.messageOption) {
                const std::string text =
                    textOf({option.name, option.standard, option.kind == Template ? longestLineText : longestDocumentText,
                            option.name == "html" ? tmpl::escapedHtml : nullptr, option.name == "html"});
                if (!text.empty())
                    json.member(option.name, text);
            }
        }
        if (m_settings.text("addresses").find("{{") != std::string::npos)
            json.member("addresses", textOf({"addresses", {}, longestMessageText}));
        if (type.type == "email" && isMessageRedefined())
            json.member(redefinedMessageMark, "true");
        json.endObject();
        return out == "{}" ? std::string() : out;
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
        options.longestOutput = std::min(field.longest, m_room);
        options.escape = field.escape;
        options.escapesValues = field.escapesValues;
        if (source.find("{{") != std::string::npos)
            options.steps = std::clamp<qint64>(m_steps, 0, options.steps);
        auto text = expand(field, source, options);
        if (!text)
            noteFailure(field, text.error());
        // Services refuse a message without text, or without what has a default.
        if (!text || (text->empty() && m_settings.type().type != "webhook")) {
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
            return tl::unexpected(tmpl::Failure{"it writes more than " + std::to_string(options.longestOutput) + " bytes"});
        m_room -= std::min(m_room, text->size());
        return std::string(trimmed(*text)) + (run.isCut() ? "…" : "");
    }

    void noteFailure(const Field &field, const tmpl::Failure &failure)
    {
        constexpr qsizetype mostNotes = 3;
        const std::string cause = failure.isLimit || m_library.problem().empty() ? std::string() : "; " + m_library.problem();
        if (m_failures.size() < mostNotes)
            m_failures.append(u"The template of \"%1\" failed, so the built-in text is used (%2)."_s.arg(
                fromUtf8(field.name.empty() ? field.standard : field.name), fromUtf8(failure.text() + cause)));
    }

    const MessageData &m_data;
    const IntegrationSettings &m_settings;
    TemplateLibrary &m_library;
    const tmpl::RunOptions m_bounds;
    tmpl::Value m_dot;
    qint64 m_steps; // that are left, as m_room is of bytes
    std::size_t m_room = roomForAllTexts;
    QStringList m_failures;
};

} // namespace

tmpl::RunOptions messageRunOptions(const MessageData &data, const tmpl::Definitions &definitions)
{
    return {.steps = std::min<qint64>(50'000 + 2'000 * std::ssize(data.alerts), 2'000'000),
            .longestOutput = longestMessageText,
            .definitions = &definitions,
            .rootUrl = data.subject.rootUrl,
            .orgId = data.subject.orgId.value};
}

MessageTexts messageTexts(const MessageData &data, const IntegrationSettings &settings)
{
    static const TemplateLibrary::Files none;
    const NotificationConfig *config = data.subject.config;
    return SettingsRenderer(data, settings, TemplateLibrary::of(data.subject.orgId, config ? config->templates : none)).render();
}

} // namespace mdash
