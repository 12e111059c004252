#pragma once

#include "features/alerting/outbox/outboxstore.h"
#include "features/alerting/routing/integrationsettings.h"
#include "features/alerting/templates/templatelibrary.h"
#include "platform/net/egress.h"

namespace mdash {

/// A notification being sent: the texts rendered at its creation, with the current URL and secrets.
class OutgoingNotification
{
public:
    /// @p templates are the organisation's templates, for a URL that calls one.
    OutgoingNotification(ClaimedNotification message, const Integration &integration, const TemplateLibrary::Files &templates = {});

    /// The expanded URL for a type whose URL may be a template, otherwise empty.
    [[nodiscard]] std::string url() const { return m_url.value_or(std::string()); }
    /// Why the URL could not be expanded, or empty.
    [[nodiscard]] QString urlProblem() const { return m_url ? QString() : settings.withoutSecrets(m_url.error().detail); }
    /// The key that identifies the incident at the service.
    [[nodiscard]] std::string incidentKey() const { return std::string(payload()["incidentKey"].string(claim.groupId)); }

    [[nodiscard]] JsonValue payload() const { return m_payload ? m_payload->root() : JsonValue(); }
    [[nodiscard]] bool isFiring() const { return payload()["status"].string() == "firing"; }
    [[nodiscard]] std::string_view title() const { return payload()["title"].string(); }
    [[nodiscard]] std::string_view text() const { return payload()["message"].string(); }
    /// text() within the limit of the service.
    [[nodiscard]] std::string truncatedText() const;
    /// The rendered template of a setting.
    [[nodiscard]] std::string_view rendered(std::string_view setting) const { return payload()["rendered"][setting].string(); }
    [[nodiscard]] SettingPairs renderedPairs(std::string_view setting) const;
    [[nodiscard]] JsonValue renderedJson(std::string_view setting) const { return payload()["rendered"][setting]; }
    /// The notes on one line. text() already starts with them.
    [[nodiscard]] std::string notes() const;
    /// The URL at which users can see the firing alerts.
    [[nodiscard]] std::string link() const;
    /// The image of the first alert that has one, or empty.
    [[nodiscard]] std::string imageUrl() const;
    /// Whether the service receives the image itself rather than its URL.
    [[nodiscard]] bool wantsImage() const;
    /// Red or green, as #rrggbb.
    [[nodiscard]] std::string_view colour() const { return isFiring() ? "#D63232" : "#36a64f"; }

    const ClaimedNotification claim;
    const IntegrationSettings settings;
    std::string receipt; // SendOutcome::receipt of an earlier attempt, or of the notification that this one edits
    bool followsAmbiguousAttempt = false; // with EarlierReceipt::Always: an attempt since that receipt may have arrived
    std::string image; // PNG; empty if it was not rendered in time

private:
    const Result<JsonDocument> m_payload;
    Result<std::string> m_url;
};

struct SendOutcome;

/// A further request within the same attempt. Its outcome replaces that of the request before it.
struct FollowUpRequest
{
    EgressRequest request;
    Millis delay{0};
    std::function<SendOutcome(const Result<EgressResponse> &)> outcomeOf; // may refer to the OutgoingNotification
};

struct SendOutcome
{
    DeliveryReport report;
    std::string receipt; // service-specific state for the next attempt or notification, on any node
    Millis pause{0}; // requested by the service; applies to all notifications with the same rateLimitKey()
    std::optional<FollowUpRequest> followUp{}; // ServiceClient sends it
};

/// The response to the first request determines the outcome, and the others are copies. Empty if nothing is to be sent to the service.
using ServiceRequests = std::vector<EgressRequest>;

/// The limit for requests with an IntegrationType::exclusiveKey, so that the turn of a node that died ends soon.
inline constexpr Millis exclusiveRequestTimeout{10'000};
inline constexpr std::string_view senderName = "Metrics Dashboard";

[[nodiscard]] EgressRequest jsonPost(std::string url, std::string body);
[[nodiscard]] EgressRequest formPost(std::string url, const SettingPairs &fields);
/// multipart/form-data with @p fields, and @p png as the file `panel.png` of @p fileField.
[[nodiscard]] EgressRequest imagePost(std::string url, const SettingPairs &fields, const std::string &fileField, const std::string &png);

} // namespace mdash
