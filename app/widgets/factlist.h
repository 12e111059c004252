#pragma once

#include "models/keyedmodel.h"

#include <QLabel>

class QGridLayout;

namespace mdash::console {

struct Fact
{
    QString label;
    Cell value; // only the text, state, tip, series and chips are used
    friend bool operator==(const Fact &, const Fact &) = default;
};

/// Shows a Cell outside a table, either as selectable wrapped text after the state icon, or as wrapped chips.
class CellLabel final : public QLabel
{
    Q_OBJECT

public:
    explicit CellLabel(QWidget *parent = nullptr);

    void setCell(const Cell &cell);
    [[nodiscard]] const Cell &cell() const { return m_cell; }
    [[nodiscard]] int heightForWidth(int width) const override;

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    Cell m_cell;
};

/// Labels with their values in two columns. Facts without a value are omitted.
class FactList final : public QWidget
{
    Q_OBJECT

public:
    explicit FactList(QWidget *parent = nullptr);

    /// Reuses its widgets, so that a refresh keeps a text selection.
    void setFacts(std::vector<Fact> facts);

private:
    QGridLayout *m_grid;
    std::vector<std::pair<QLabel *, CellLabel *>> m_lines;
};

} // namespace mdash::console
