#include "pages/nodes/nodematrix.h"

#include "widgets/rowsview.h"

#include <QHeaderView>
#include <QVBoxLayout>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

NodeMatrix::NodeMatrix(QString name, QString corner, QWidget *parent)
    : QWidget(parent), m_name(std::move(name)), m_corner(std::move(corner))
{
    (new QVBoxLayout(this))->setContentsMargins({});
    createView();
}

void NodeMatrix::createView()
{
    std::vector<Column> columns{{u"what"_s, m_corner}};
    for (const MemberReport &node : m_nodes)
        columns.push_back({node.name.toLower(), node.name});
    const bool hadFocus = m_view && m_view->hasFocus();
    delete m_view;
    m_model = new KeyedModel(std::move(columns));
    m_view = new RowsView(*m_model, this);
    m_model->setParent(m_view);
    m_view->setAccessibleName(m_name);
    m_view->header()->setSectionResizeMode(QHeaderView::Stretch);
    m_view->header()->setMinimumSectionSize(10 * fontMetrics().height());
    layout()->addWidget(m_view);
    if (hadFocus)
        m_view->setFocus();
}

bool NodeMatrix::setNodes(const ClusterReport &cluster, bool withGone)
{
    std::vector<MemberReport> nodes = cluster.nodes;
    std::erase_if(nodes, [withGone](const MemberReport &node) { return !withGone && node.state == "gone"_L1; });
    const bool areOthers = !std::ranges::equal(nodes, m_nodes, {}, &MemberReport::id, &MemberReport::id);
    m_nodes = std::move(nodes);
    if (areOthers) {
        m_rows.clear();
        createView();
    }
    return areOthers;
}

void NodeMatrix::addRow(const QString &key, const Cell &title)
{
    if (const auto row = std::ranges::find(m_rows, key, &Row::key); row != m_rows.end()) {
        row->cells.front().text = title.text;
        return m_model->setRows(m_rows);
    }
    std::vector<Cell> cells{title};
    cells.front().order = ++m_added;
    cells.resize(m_nodes.size() + 1, {u"…"_s, {}});
    m_rows.push_back({key, std::move(cells)});
    m_model->setRows(m_rows);
}

void NodeMatrix::set(const QString &key, const QString &nodeId, const Cell &cell)
{
    const auto row = std::ranges::find(m_rows, key, &Row::key);
    const auto node = std::ranges::find(m_nodes, nodeId, &MemberReport::id);
    if (row == m_rows.end() || node == m_nodes.end())
        return;
    row->cells[static_cast<std::size_t>(node - m_nodes.begin()) + 1] = cell;
    m_model->setRows(m_rows);
}

void NodeMatrix::setAll(const QString &key, const Cell &cell)
{
    for (const MemberReport &node : m_nodes)
        set(key, node.id, cell);
}

void NodeMatrix::removeRows(const std::function<bool(const QString &key)> &isObsolete)
{
    std::erase_if(m_rows, [&](const Row &row) { return isObsolete(row.key); });
    m_model->setRows(m_rows);
}

} // namespace mdash::console

#include "moc_nodematrix.cpp"
