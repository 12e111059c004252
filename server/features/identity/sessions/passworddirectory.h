#pragma once

#include "base/error.h"
#include "base/id.h"
#include "base/secret.h"

#include <QFuture>

#include <functional>
#include <optional>

namespace mdash {

struct PasswordAttempt
{
    QString login;
    Secret password;
    std::string address;
    bool startsSession = false;
};

struct DirectoryVerdict
{
    UserId userId{}; // set if the password is correct and the account has been synchronised
    std::optional<Error> refusal{}; // if there is more to say than that the login or password is wrong
    std::function<void()> auditRefusal{}; // to call unless a local password matches; may be empty
    bool isOutage = false; // the password reached no server
};

/// Another system that checks passwords, with its settings at one time.
struct PasswordDirectory
{
    quint64 version = 0; // changes with the settings
    std::function<QFuture<DirectoryVerdict>(const PasswordAttempt &)> verify; // any thread
};

/// Returns nothing while no directory is enabled. Any thread.
using PasswordDirectorySource = std::function<std::optional<PasswordDirectory>()>;

} // namespace mdash
