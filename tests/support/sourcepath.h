#pragma once

#include <QString>

namespace mdash {

/// The absolute path of a file in the checkout. Only this function knows the checkout, so the compiler cache serves tests in any other.
[[nodiscard]] QString sourcePath(QStringView relative = {});

} // namespace mdash
