#pragma once

#include "models/writerequests.h"
#include "pages/access/conflicts.h"

#include <QJsonObject>

#include <deque>

namespace mdash::console {

/// A change to one user, team, session or service account.
struct AccessChange
{
    /// Called just before the step runs, so it can use the results of earlier steps. Returns nullopt to skip the step.
    using Step = std::function<std::optional<WriteRequest>()>;
    using Steps = std::deque<Step>;

    QString key; // in a plan, a later change replaces an earlier one with the same key
    QString about, what;
    Steps steps;
    QString impact = {}; // shown in the confirmation
    QString usagePath = {}; // API path that lists the dependants of the object to delete
    bool destroys = false; // destructive changes need confirmation
    std::function<AccessChange()> inverse = {}; // builds the undo; called only after all steps have run
    // Revokes or restores access. Runs before other changes, and a few urgent changes need no confirmation unless one is destructive.
    bool isUrgent = false;
    // If the server's error asks for a confirmation, returns the change to apply once the user has given it.
    std::function<std::optional<AccessChange>(const Error &)> confirmedAfter = {};
    std::shared_ptr<QString> warning = {}; // from the response; title() ends with it

    /// For example `kim: Disable`.
    [[nodiscard]] QString title() const;
    [[nodiscard]] AccessChange urgent() const;
    [[nodiscard]] AccessChange undoneBy(AccessChange other) const;
};
using AccessChanges = std::vector<AccessChange>;
using MaybeChange = std::optional<AccessChange>;

/// An id that an earlier step looks up for later steps.
using FoundId = std::shared_ptr<qint64>;

struct StepsOutcome
{
    Result<void> result;
    AccessChange::Steps left; // remaining steps, starting with the failed one
    bool hasChanged = false; // at least one write succeeded
};

/// Sends the requests of @p steps in order until one fails. Calls @p done unless @p context was destroyed. After the first successful
/// write, cancelling @p ticket no longer stops the remaining steps.
void runChangeSteps(ClusterClient &client, QObject *context, const std::shared_ptr<ChangeTicket> &ticket, AccessChange::Steps steps,
                    std::function<void(const StepsOutcome &)> done, bool hasChanged = false);

[[nodiscard]] AccessChange::Step stepOf(WriteRequest request);
/// An idempotent request: it sets a value, so repeating it is harmless.
[[nodiscard]] WriteRequest updateRequest(const QByteArray &method, const QString &path, const QJsonObject &body = {});
[[nodiscard]] WriteRequest removalRequest(const QByteArray &method, const QString &path, const QJsonObject &body = {});
[[nodiscard]] WriteRequest creationRequest(const QString &path, const QJsonObject &body, ExistenceCheck existenceCheck);
/// Whether @p text has the form `name@host`.
[[nodiscard]] bool isEmailAddress(const QString &text);
/// Encodes @p text for use as the value of a URL query parameter.
[[nodiscard]] QString queryValueOf(const QString &text);

template<class Type>
[[nodiscard]] Result<Type> parseResponse(const ApiResponse &response)
{
    return readResponse<Type>(std::string_view(response.body.constData(), static_cast<std::size_t>(response.body.size())));
}

template<class Type, class Test>
[[nodiscard]] ExistenceCheck existenceCheckBy(const QString &path, Test exists)
{
    return {path, [exists](const ApiResponse &response) { return parseResponse<Type>(response).map(exists).value_or(false); }};
}

/// A read-only step that passes the parsed response to @p onResult. The step fails if @p onResult returns an error.
template<class Type, class Learn>
[[nodiscard]] AccessChange::Step lookupStep(const QString &path, Learn onResult)
{
    return stepOf({.call = {.path = path},
                   .onResponse = [onResult](const ApiResponse &response) { return parseResponse<Type>(response).and_then(onResult); }});
}

/// Why @p password cannot be a new password, or an empty text.
[[nodiscard]] QString newPasswordProblem(const QString &password);

} // namespace mdash::console
