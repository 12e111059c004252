#pragma once

#include "api/content.h"

class QComboBox;

namespace mdash::console {

/// Makes the top and the folders among @p hits the items of @p choice, each with its uid as data. What is chosen stays.
void offerFolders(QComboBox &choice, const std::vector<ContentHit> &hits);

} // namespace mdash::console
