#pragma once

#include <QString>

#include <map>
#include <memory>
#include <mutex>

namespace mdash {

/// What the sign-in settings mean for user accounts and local passwords.
struct SignInPolicy
{
    struct Method
    {
        bool syncsRoles = false, syncsServerAdmin = false;
    };

    /// The enabled external methods, by their name in user_identity. A user who is linked to one of them is an external user.
    std::map<QString, Method> methods;
    // `disable_login_form` and `disable_login`. They take effect only while an external method is configured completely.
    bool allowsForm = true, allowsLocalPasswords = true;
    /// `[security] admin_user`. This server administrator keeps a local password even if linked, because scripts and sidecars use it.
    QString administratorLogin;

    [[nodiscard]] bool isAdministratorLogin(const QString &login) const
    {
        return login.compare(administratorLogin, Qt::CaseInsensitive) == 0;
    }
};

/// The node's current policy, which changes with the settings in the database. Thread-safe.
class CurrentSignInPolicy
{
public:
    [[nodiscard]] std::shared_ptr<const SignInPolicy> get() const
    {
        const std::lock_guard lock(m_mutex);
        return m_policy;
    }
    void set(SignInPolicy policy)
    {
        const std::lock_guard lock(m_mutex);
        m_policy = std::make_shared<const SignInPolicy>(std::move(policy));
    }

private:
    mutable std::mutex m_mutex;
    std::shared_ptr<const SignInPolicy> m_policy = std::make_shared<const SignInPolicy>();
};

} // namespace mdash
