#pragma once

#include <QCoreApplication>

namespace mdash::console {

struct AccessTexts
{
    Q_DECLARE_TR_FUNCTIONS(AccessTexts)
};

} // namespace mdash::console
