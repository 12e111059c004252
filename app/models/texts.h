#pragma once

#include <QString>

#include <optional>

namespace mdash::console {

/// Values as people read them in this program's language; `–` stands for what is not known.

/// `0.4 s`, `13 min`, `21 d 4 h`.
[[nodiscard]] QString durationText(qint64 ms);
/// `12:04:31` today, with the date otherwise; local time.
[[nodiscard]] QString timeText(qint64 epochMs);
[[nodiscard]] QString numberText(std::optional<double> value, int decimals = 0);
/// With its sign: `+2`, `−1`.
[[nodiscard]] QString signedText(qint64 value);
/// Tool tips guess whether they hold markup; this one shows @p text as it is.
[[nodiscard]] QString plainTip(const QString &text);
/// Menus, tabs and buttons take `&` for a mnemonic; they show this as @p text is.
[[nodiscard]] QString plainCaption(QString text);

} // namespace mdash::console
