#pragma once

#include "model/principal.h"
#include "platform/http/request.h"

#include <functional>

namespace mdash {

/// Tells the audit log what a route changes.
struct AuditedObject
{
    enum class Recording {
        State, // the differences in the response of `shownAt`
        Body, // the request, where it is a short command and the object may be large
        DashboardSave, // the versions, in the transaction of the save
        TrashItem, // the path has the id of the item, and only the response has the key of the object
        SignIn, // the request or the response names the actor
        SignOut, // nothing if the caller has no session
    };

    struct Wording
    {
        UserText text; // see AuditWording
        std::string field; // if set, it fits only if the write changed this field of the state
        std::optional<std::string> value; // and to this value
    };

    std::string kind;
    /// Space-separated names of the path parameters or response fields that identify the object. If the object itself has a field with the
    /// first name, that field wins, so an object has the same key on every route.
    std::string keys{};
    /// The pattern of the GET route that returns the object. Its parameters come from the request, or default to the key. If empty, no
    /// state is recorded.
    std::string shownAt{};
    Recording recording = Recording::State;
    std::vector<Wording> wordings{}; // the first that fits an event describes it
    UserText attempt{}; // describes a write that is not known to have succeeded; may be empty
};

/// Whether a route changes anything, here or in another system. Read-only sessions cannot write, whether or not the write is recorded.
class Effect
{
public:
    enum class Kind { Read, Write, PerRequest };
    using Predicate = std::function<bool(const Request &, const Principal &)>;

    /// Also for queries, previews and tests.
    [[nodiscard]] static Effect reads();
    [[nodiscard]] static Effect writes(AuditedObject object);
    /// A write that is recorded with its request body.
    [[nodiscard]] static Effect command(std::string kind, std::string keys = {});
    /// A write without an event for the request. docs/reference/audit-events.md must list it.
    [[nodiscard]] static Effect writesUnrecorded();

    /// Requests for which @p onlyReads is true, such as dry runs, are reads. It must read the request exactly as the handler does, and
    /// return false if in doubt. It runs before the access check, but only for callers who are signed in.
    [[nodiscard]] Effect unless(Predicate onlyReads) const;
    /// For writes that a read-only session needs to keep reading, to enable writes or to end.
    [[nodiscard]] Effect evenIfReadOnly() const;
    [[nodiscard]] Effect passingOnDryRun() const; // for a proxy
    /// For requests that can let more people read an existing object, because they name its permissions, a membership or its new folder.
    /// tests/http/identity/test_widening_sequences.py fails if any other route does that.
    [[nodiscard]] Effect wideningAccess() const;
    /// Adds an AuditedObject::Wording. Without one, the log says that the object was created, changed or deleted.
    [[nodiscard]] Effect worded(UserText text, std::string field = {}, std::optional<std::string> value = {}) const;
    [[nodiscard]] Effect wordedAttempt(UserText text) const;

    [[nodiscard]] Kind kind() const { return m_kind; }
    [[nodiscard]] bool isWrite(const Request &request, const Principal &caller) const;
    /// For a request that isWrite(). Fails with InvalidInput if a parameter or a top-level field of its body asks for a dry run.
    [[nodiscard]] Result<void> refuseDryRun(const Request &request) const;
    [[nodiscard]] bool isAllowedIfReadOnly() const { return m_isAllowedIfReadOnly; }
    [[nodiscard]] bool mayWidenAccess() const { return m_mayWidenAccess; }
    /// Null if requests are not recorded.
    [[nodiscard]] const AuditedObject *audited() const { return m_audited.get(); }

private:
    explicit Effect(Kind kind) : m_kind(kind) {}
    [[nodiscard]] Effect withObject(AuditedObject object) const;

    Kind m_kind;
    bool m_isAllowedIfReadOnly = false;
    bool m_passesOnDryRun = false;
    bool m_mayWidenAccess = false;
    std::shared_ptr<const AuditedObject> m_audited;
    Predicate m_onlyReads;
};

/// For Effect::unless(), if the handler changes nothing when the body has `"dryRun": true`.
[[nodiscard]] bool hasDryRunField(const Request &request, const Principal &caller);

} // namespace mdash
