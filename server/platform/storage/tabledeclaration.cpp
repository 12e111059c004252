#include "platform/storage/tabledeclaration.h"

#include <algorithm>

namespace mdash {
namespace {

std::vector<TableDeclaration> &tableRegistry()
{
    static std::vector<TableDeclaration> tables;
    return tables;
}

} // namespace

DeclaredTables::DeclaredTables(std::initializer_list<TableDeclaration> tables)
{
    for (const TableDeclaration &table : tables)
        tableRegistry().insert(std::ranges::upper_bound(tableRegistry(), table.name, {}, &TableDeclaration::name), table);
}

const std::vector<TableDeclaration> &declaredTables()
{
    return tableRegistry();
}

const TableDeclaration &declarationOf(QStringView table)
{
    static const TableDeclaration undeclared;
    const auto found = std::ranges::find_if(declaredTables(), [&](const TableDeclaration &each) { return each.name == table; });
    return found == declaredTables().end() ? undeclared : *found;
}

} // namespace mdash
