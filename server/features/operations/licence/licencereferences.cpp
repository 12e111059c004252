#include "features/identity/references/references.h"
#include "features/operations/licence/licencefeature.h"

namespace mdash {

void LicenceWorker::declareReferences(References &references)
{
    references.addColumns(References::Handling::History, {"licence.installed_by", "licence.next_installed_by", "licence_history.actor"});
}

} // namespace mdash
