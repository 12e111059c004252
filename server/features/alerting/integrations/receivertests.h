#pragma once

#include "features/alerting/integrations/outgoingnotification.h"
#include "features/alerting/integrations/testnotificationsstore.h"
#include "features/alerting/routing/integrationdraft.h"
#include "model/principal.h"
#include "platform/feature/nodebase.h"
#include "platform/net/egress.h"

namespace mdash {

/// The test of one integration.
struct ReceiverTest
{
    QString receiver; // name of its contact point
    IntegrationDraft draft;
    UserText problem; // an error in its settings; nothing is sent
    std::optional<TestNotification> message; // set after sending
    QString title{}, text{}; // of that notification, without secrets
    UserTextList templateProblems{};

    /// Empty if the notification was delivered. For a server administrator, includes why a connection failed.
    [[nodiscard]] UserText error(bool isServerAdmin = false) const;
};

/// Sends a sample alert through integrations that need not be saved. Sends once, immediately, and bypasses the outbox. One per worker.
class ReceiverTests
{
public:
    /// Runs a function with the database of any worker. Returns false if the function will not run.
    using WithDatabase = std::function<bool(std::function<void(Database &)>)>;

    ReceiverTests(NotificationConfigStore &configs, NodeBase &node, Egress &egress, WithDatabase withDatabase)
        : m_configs(configs), m_node(node), m_egress(egress), m_withDatabase(std::move(withDatabase))
    {}

    /// A draft with the UID of a stored integration may use its secrets, as when it is saved. The future finishes when all tests are in the
    /// notification log. @p timeout applies in addition to the configured timeouts.
    [[nodiscard]] Result<QFuture<std::vector<ReceiverTest>>> run(const Principal &caller, const AlertInstance &alert,
                                                                 std::vector<ReceiverTest> tests, Millis timeout = Millis::max());
    /// Connects to each host that a notification would go to, with TLS where it applies, and sends nothing. Returns the duration in ms.
    [[nodiscard]] QFuture<Result<double>> connect(const Principal &caller, const AlertInstance &alert, const ReceiverTest &test,
                                                  Millis timeout);

private:
    Result<Integration> integrationOf(const Principal &caller, IntegrationDraft draft, NotificationDocument &stored);
    void send(const ClaimedNotification &claim, const Integration &integration, const TemplateLibrary::Files &templates, Millis timeout,
              const std::function<void(DeliveryReport)> &done);

    NotificationConfigStore &m_configs;
    NodeBase &m_node;
    Egress &m_egress;
    const WithDatabase m_withDatabase;
};

} // namespace mdash
