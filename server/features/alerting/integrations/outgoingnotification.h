#pragma once

#include "features/alerting/outbox/outboxstore.h"
#include "features/alerting/routing/integrationsettings.h"
#include "features/alerting/templates/templatelibrary.h"
#include "platform/net/egress.h"

namespace mdash {

/// A message on its way: the texts that were frozen when it was decided, with the address and secrets of now.
class OutgoingMessage
{
public:
    /// @p templates are those of the organisation, for a URL that calls one.
    OutgoingMessage(ClaimedMessage message, const Integration &integration, const TemplateLibrary::Files &templates = {});

    /// Of a type whose URL may be a template: that URL, expanded. Else empty.
    [[nodiscard]] std::string url() const { return m_url.value_or(std::string()); }
    /// Why the URL could not be expanded; else empty.
    [[nodiscard]] QString urlProblem() const { return m_url ? QString() : settings.withoutSecrets(m_url.error().detail); }
    /// By which the service knows the incident.
    [[nodiscard]] std::string incidentKey() const { return std::string(payload()["incidentKey"].string(claim.groupId)); }

    [[nodiscard]] JsonValue payload() const { return m_payload ? m_payload->root() : JsonValue(); }
    [[nodiscard]] bool isFiring() const { return payload()["status"].string() == "firing"; }
    [[nodiscard]] std::string_view title() const { return payload()["title"].string(); }
    [[nodiscard]] std::string_view text() const { return payload()["message"].string(); }
    /// What the template of a setting gave.
    [[nodiscard]] std::string_view rendered(std::string_view setting) const { return payload()["rendered"][setting].string(); }
    [[nodiscard]] SettingPairs renderedPairs(std::string_view setting) const;
    /// In one line; text() begins with them already.
    [[nodiscard]] std::string notes() const;
    /// Where people see what fires.
    [[nodiscard]] std::string link() const;
    /// Of the first alert that has a picture; else empty.
    [[nodiscard]] std::string imageUrl() const;
    /// Whether the service is sent the picture itself, not its address.
    [[nodiscard]] bool wantsPicture() const;
    /// Red or green, as #rrggbb.
    [[nodiscard]] std::string_view colour() const { return isFiring() ? "#D63232" : "#36a64f"; }

    const ClaimedMessage claim;
    const IntegrationSettings settings;
    std::string receipt; // SendOutcome::receipt of an earlier try, or of the message that this one edits
    std::string picture; // PNG; empty if it was not drawn in time

private:
    const Result<JsonDocument> m_payload;
    Result<std::string> m_url;
};

struct SendOutcome
{
    DeliveryReport report;
    std::string receipt; // what the next try or message needs to know, on whichever node; in a form of the service's own
};

/// The answer to the first one counts; the others are copies. None: the service is not to hear of this message.
using ServiceRequests = std::vector<EgressRequest>;

inline constexpr std::string_view senderName = "Metrics Dashboard";

[[nodiscard]] EgressRequest jsonPost(std::string url, std::string body);
/// multipart/form-data with @p fields, and @p png as the file `panel.png` of @p fileField.
[[nodiscard]] EgressRequest picturePost(std::string url, const SettingPairs &fields, const std::string &fileField, const std::string &png);

} // namespace mdash
