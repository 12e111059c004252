#pragma once

#include "api/content.h"

class QComboBox;

namespace mdash::console {

/// Fills @p choice with the top level and the folders in @p hits, each with its UID as item data. Keeps the current selection.
void fillFolderChoices(QComboBox &choice, const std::vector<ContentHit> &hits);

} // namespace mdash::console
