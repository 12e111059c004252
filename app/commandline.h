#pragma once

#include "base/error.h"
#include "client/pageaddress.h"
#include "client/signin.h"

#include <QSize>

namespace mdash::console {

/// What the program was started with.
struct Command
{
    enum class Kind { Open, Help, Version };
    Kind kind = Kind::Open;
    QString profile; // name; may be empty
    QUrl node; // may be empty
    bool isReadOnly = false, startsInTray = false;
    Credentials credentials;
    QString page; // id; empty: the first
    QString picture; // file; empty: none
    QSize size;
    QString look; // a choice of that preference; empty: as it was chosen
    std::optional<PageAddress> address; // then there is no profile, node or page
    QString helpText;
};

/// The value of `--language`, so that what is said of the other arguments can be in it; empty if there is none.
[[nodiscard]] QString askedLanguage(const QStringList &arguments);

/// Reads the arguments without the program's name, and the files that hold secrets. Fails with a sentence that names the argument.
[[nodiscard]] Result<Command> parseCommandLine(const QStringList &arguments, const QStringList &pages);

} // namespace mdash::console
