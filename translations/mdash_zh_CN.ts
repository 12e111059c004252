<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="zh_CN" sourcelanguage="en">
<context>
    <name></name>
    <message id="app.name">
        <source>Metrics Dashboard</source>
        <translation>Metrics Dashboard</translation>
    </message>
    <message id="app.documentTitle">
        <source>%1 – Metrics Dashboard</source>
        <extracomment>%1: name of the page, in the browser&apos;s tab</extracomment>
        <translation>%1 – Metrics Dashboard</translation>
    </message>
    <message id="app.needsScript">
        <source>This page needs JavaScript. Allow it for this address and load the page again.</source>
        <translation>此页面需要 JavaScript。请允许此地址运行 JavaScript，然后重新加载页面。</translation>
    </message>
    <message id="app.pageReady">
        <source>%1 ready</source>
        <extracomment>spoken when a page can be used; %1: its name</extracomment>
        <translation>%1 已就绪</translation>
    </message>
    <message id="app.skip">
        <source>Skip to content</source>
        <translation>跳到正文</translation>
    </message>
    <message id="nav.main">
        <source>Main</source>
        <translation>主导航</translation>
    </message>
    <message id="nav.home">
        <source>Home</source>
        <translation>首页</translation>
    </message>
    <message id="nav.dashboards">
        <source>Dashboards</source>
        <translation>仪表板</translation>
    </message>
    <message id="nav.explore">
        <source>Explore</source>
        <translation>探索</translation>
    </message>
    <message id="nav.alerting">
        <source>Alerting</source>
        <translation>告警</translation>
    </message>
    <message id="status.thisNode">
        <source>This node</source>
        <extracomment>stands where a node&apos;s name would, when the node has none</extracomment>
        <translation>本节点</translation>
    </message>
    <message id="status.noAnswer">
        <source>does not answer</source>
        <translation>无响应</translation>
    </message>
    <message id="status.ms">
        <source>%1 ms</source>
        <extracomment>%1: milliseconds</extracomment>
        <translation>%1 ms</translation>
    </message>
    <message id="theme.system">
        <source>System</source>
        <translation>跟随系统</translation>
    </message>
    <message id="theme.light">
        <source>Light</source>
        <translation>浅色</translation>
    </message>
    <message id="theme.dark">
        <source>Dark</source>
        <translation>深色</translation>
    </message>
    <message id="theme.contrast">
        <source>High contrast</source>
        <translation>高对比度</translation>
    </message>
    <message id="theme.now">
        <source>Theme: %1</source>
        <extracomment>spoken; %1: name of the theme</extracomment>
        <translation>主题：%1</translation>
    </message>
    <message id="notFound.title">
        <source>No such page</source>
        <translation>页面不存在</translation>
    </message>
    <message id="notFound.sentence">
        <source>Nothing is at %1. It may have been moved or deleted.</source>
        <extracomment>%1: path of the address</extracomment>
        <translation>%1 下没有内容，可能已被移动或删除。</translation>
    </message>
    <message id="notFound.home">
        <source>Go home</source>
        <translation>返回首页</translation>
    </message>
    <message id="nav.menu">
        <source>Menu</source>
        <translation>菜单</translation>
    </message>
    <message id="nav.datasources">
        <source>Data sources</source>
        <translation>数据源</translation>
    </message>
    <message id="theme.menu">
        <source>Theme</source>
        <translation>主题</translation>
    </message>
    <message id="account.menu">
        <source>Account</source>
        <translation>账号</translation>
    </message>
    <message id="account.signedInAs">
        <source>Signed in as %1</source>
        <translation>当前登录：%1</translation>
    </message>
    <message id="account.preferences">
        <source>Preferences</source>
        <translation>偏好设置</translation>
    </message>
    <message id="account.password">
        <source>Password</source>
        <translation>密码</translation>
    </message>
    <message id="account.sessions">
        <source>Sessions</source>
        <translation>会话</translation>
    </message>
    <message id="account.signOut">
        <source>Sign out</source>
        <translation>退出登录</translation>
    </message>
    <message id="connection.word">
        <source>No answer.</source>
        <translation>无响应。</translation>
    </message>
    <message id="connection.sentence">
        <source>The node has gone away or the network is cut. What you see stays, and the page goes on by itself.</source>
        <translation>节点已离线或网络已中断。当前内容会保留，页面会自动恢复。</translation>
    </message>
    <message id="connection.busyWord">
        <source>Waiting.</source>
        <translation>等待中。</translation>
    </message>
    <message id="connection.busy">
        <source>The node cannot reach its database. What you see stays, and the page goes on by itself.</source>
        <translation>节点无法连接数据库。当前内容会保留，页面会自动恢复。</translation>
    </message>
    <message id="connection.try">
        <source>Try now</source>
        <translation>立即重试</translation>
    </message>
    <message id="connection.oldWord">
        <source>Old data.</source>
        <extracomment>first word of a banner</extracomment>
        <translation>数据已过时。</translation>
    </message>
    <message id="connection.old">
        <source>The database does not answer. Dashboards are shown as they were at %1; saving waits until it is back.</source>
        <extracomment>%1: a date with its time of the day</extracomment>
        <translation>数据库无响应。仪表板显示的是 %1 时的版本；数据库恢复后才能保存。</translation>
    </message>
    <message id="connection.back">
        <source>%1 answers again</source>
        <translation>%1 已恢复响应</translation>
    </message>
    <message id="state.up">
        <source>Up</source>
        <translation>在线</translation>
    </message>
    <message id="state.down">
        <source>Down</source>
        <translation>离线</translation>
    </message>
    <message id="cluster.title">
        <source>Cluster</source>
        <translation>集群</translation>
    </message>
    <message id="cluster.titleOf">
        <source>Cluster %1</source>
        <translation>集群 %1</translation>
    </message>
    <message id="cluster.open">
        <source>Open</source>
        <translation>打开</translation>
    </message>
    <message id="cluster.nodes">
        <source>Nodes</source>
        <translation>节点</translation>
    </message>
    <message id="cluster.upOf">
        <source>%1 of %2 nodes up</source>
        <translation>%1/%2 个节点在线</translation>
    </message>
    <message id="cluster.youAreHere">
        <source>Answering node</source>
        <translation>当前响应节点</translation>
    </message>
    <message id="cluster.sources">
        <source>Data sources</source>
        <translation>数据源</translation>
    </message>
    <message id="cluster.version">
        <source>Version</source>
        <translation>版本</translation>
    </message>
    <message id="palette.open">
        <source>Search or jump to</source>
        <translation>搜索或跳转</translation>
    </message>
    <message id="palette.hint">
        <source>Search or jump to…</source>
        <translation>搜索或跳转…</translation>
    </message>
    <message id="palette.results">
        <source>Results</source>
        <translation>结果</translation>
    </message>
    <message id="palette.acts">
        <source>Actions</source>
        <translation>操作</translation>
    </message>
    <message id="palette.places">
        <source>Places</source>
        <translation>页面</translation>
    </message>
    <message id="palette.dashboards">
        <source>Dashboards</source>
        <translation>仪表板</translation>
    </message>
    <message id="palette.folders">
        <source>Folders</source>
        <translation>文件夹</translation>
    </message>
    <message id="palette.recent">
        <source>Recent</source>
        <translation>最近访问</translation>
    </message>
    <message id="palette.starred">
        <source>Starred</source>
        <translation>已收藏</translation>
    </message>
    <message id="palette.nothing">
        <source>Nothing has these letters.</source>
        <translation>没有匹配项。</translation>
    </message>
    <message id="palette.found" numerus="yes">
        <source>%n results</source>
        <translation>
            <numerusform>%n 个结果</numerusform>
        </translation>
        <extra-one>%n result</extra-one>
        <extra-other>%n results</extra-other>
    </message>
    <message id="palette.theme">
        <source>Theme: %1</source>
        <translation>主题：%1</translation>
    </message>
    <message id="palette.compact">
        <source>Make lists compact</source>
        <translation>使用紧凑列表</translation>
    </message>
    <message id="palette.comfortable">
        <source>Make lists comfortable</source>
        <translation>使用宽松列表</translation>
    </message>
    <message id="help.title">
        <source>Keyboard</source>
        <translation>快捷键</translation>
    </message>
    <message id="help.open">
        <source>Show the keys</source>
        <translation>显示快捷键</translation>
    </message>
    <message id="help.everywhere">
        <source>Everywhere</source>
        <translation>全局</translation>
    </message>
    <message id="help.acts">
        <source>Search actions</source>
        <translation>搜索操作</translation>
    </message>
    <message id="help.goHome">
        <source>Go home</source>
        <translation>前往首页</translation>
    </message>
    <message id="help.goDashboards">
        <source>Go to dashboards</source>
        <translation>前往仪表板</translation>
    </message>
    <message id="help.goExplore">
        <source>Go to explore</source>
        <translation>前往探索</translation>
    </message>
    <message id="help.goAlerting">
        <source>Go to alerting</source>
        <translation>前往告警</translation>
    </message>
    <message id="help.goProfile">
        <source>Go to preferences</source>
        <translation>前往偏好设置</translation>
    </message>
    <message id="help.theme">
        <source>Change between light and dark</source>
        <translation>切换浅色与深色</translation>
    </message>
    <message id="help.singleKeys">
        <source>Use keys without Ctrl or Alt</source>
        <translation>启用不带 Ctrl 或 Alt 的快捷键</translation>
    </message>
    <message id="choice.search">
        <source>Type to search</source>
        <translation>输入以搜索</translation>
    </message>
    <message id="choice.only">
        <source>Only this</source>
        <translation>仅选此项</translation>
    </message>
    <message id="choice.nothing">
        <source>Nothing has these letters.</source>
        <translation>没有匹配项。</translation>
    </message>
    <message id="choice.more" numerus="yes">
        <source>%n more, type to narrow</source>
        <translation>
            <numerusform>还有 %n 项，输入以缩小范围</numerusform>
        </translation>
        <extra-one>%n more, type to narrow</extra-one>
        <extra-other>%n more, type to narrow</extra-other>
    </message>
    <message id="choice.count" numerus="yes">
        <source>%n selected</source>
        <translation>
            <numerusform>已选 %n 项</numerusform>
        </translation>
        <extra-one>%n selected</extra-one>
        <extra-other>%n selected</extra-other>
    </message>
    <message id="choice.done">
        <source>Done</source>
        <translation>完成</translation>
    </message>
    <message id="dialog.close">
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message id="dialog.cancel">
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message id="dialog.typeFirst">
        <source>Type “%1” to go on</source>
        <translation>输入“%1”以继续</translation>
    </message>
    <message id="toast.close">
        <source>Close message</source>
        <translation>关闭消息</translation>
    </message>
    <message id="field.show">
        <source>Show password</source>
        <translation>显示密码</translation>
    </message>
    <message id="field.hide">
        <source>Hide password</source>
        <translation>隐藏密码</translation>
    </message>
    <message id="field.missing">
        <source>Something is expected here.</source>
        <translation>此项不能为空。</translation>
    </message>
    <message id="states.loading">
        <source>Loading</source>
        <translation>正在加载</translation>
    </message>
    <message id="states.retry">
        <source>Retry</source>
        <translation>重试</translation>
    </message>
    <message id="states.details">
        <source>Details</source>
        <translation>详情</translation>
    </message>
    <message id="states.answer">
        <source>Answer</source>
        <translation>响应</translation>
    </message>
    <message id="states.requestId">
        <source>Request</source>
        <translation>请求</translation>
    </message>
    <message id="table.name">
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message id="table.folder">
        <source>Folder</source>
        <translation>文件夹</translation>
    </message>
    <message id="table.tags">
        <source>Tags</source>
        <translation>标记</translation>
    </message>
    <message id="table.select">
        <source>Select %1</source>
        <translation>选择 %1</translation>
    </message>
    <message id="table.selectAll">
        <source>Select all</source>
        <translation>全选</translation>
    </message>
    <message id="tags.more">
        <source>+ %1</source>
        <translation>+ %1</translation>
    </message>
    <message id="tree.open">
        <source>Open</source>
        <translation>展开</translation>
    </message>
    <message id="tree.close">
        <source>Close</source>
        <translation>折叠</translation>
    </message>
    <message id="star.add">
        <source>Star %1</source>
        <translation>收藏 %1</translation>
    </message>
    <message id="star.remove">
        <source>Remove the star of %1</source>
        <translation>取消收藏 %1</translation>
    </message>
    <message id="error.unreachable">
        <source>No node answers</source>
        <translation>没有节点响应</translation>
    </message>
    <message id="error.unreachableDo">
        <source>The node has gone away or the network is cut. Retry in a moment.</source>
        <translation>节点已离线或网络已中断。请稍后重试。</translation>
    </message>
    <message id="error.busy">
        <source>The node cannot serve this now</source>
        <translation>节点暂时无法处理此请求</translation>
    </message>
    <message id="error.busyDo">
        <source>Its database or a server behind it does not answer. Retry in a moment.</source>
        <translation>其数据库或后端服务器无响应。请稍后重试。</translation>
    </message>
    <message id="error.signedOut">
        <source>You are signed out</source>
        <translation>您已退出登录</translation>
    </message>
    <message id="error.signedOutDo">
        <source>Sign in again to go on.</source>
        <translation>请重新登录以继续。</translation>
    </message>
    <message id="error.forbidden">
        <source>You may not see this</source>
        <translation>您无权查看此内容</translation>
    </message>
    <message id="error.forbiddenDo">
        <source>Your role has no right to it. An administrator can grant it.</source>
        <translation>您的角色没有相应权限，可请管理员授予。</translation>
    </message>
    <message id="error.missing">
        <source>This does not exist</source>
        <translation>此内容不存在</translation>
    </message>
    <message id="error.missingDo">
        <source>It may have been moved or deleted.</source>
        <translation>可能已被移动或删除。</translation>
    </message>
    <message id="error.conflict">
        <source>Somebody else changed this</source>
        <translation>其他人已更改此内容</translation>
    </message>
    <message id="error.throttled">
        <source>Too many requests</source>
        <translation>请求过多</translation>
    </message>
    <message id="error.throttledFor">
        <source>Wait %1 s, then retry.</source>
        <translation>请等待 %1 秒后重试。</translation>
    </message>
    <message id="error.throttledDo">
        <source>Wait a moment, then retry.</source>
        <translation>请稍后重试。</translation>
    </message>
    <message id="error.refused">
        <source>The node refused this</source>
        <translation>节点拒绝了此请求</translation>
    </message>
    <message id="error.otherAddress">
        <source>It takes changes only from its own address, not from %1. Open the address of [server] root_url, or name this one in [security] csrf_trusted_origins.</source>
        <translation>节点只接受来自自身地址的更改，不接受来自 %1 的更改。请打开 [server] root_url 中的地址，或将当前地址加入 [security] csrf_trusted_origins。</translation>
    </message>
    <message id="error.malformed">
        <source>The answer was not understood</source>
        <translation>无法解析响应</translation>
    </message>
    <message id="error.malformedDo">
        <source>The node may be of another release than this page. Load the page again.</source>
        <translation>节点与此页面的版本可能不同。请重新加载页面。</translation>
    </message>
    <message id="error.broken">
        <source>Something failed in the node</source>
        <translation>节点内部出错</translation>
    </message>
    <message id="error.brokenDo">
        <source>Retry. If it stays, give the request number below to an administrator.</source>
        <translation>请重试。如果问题仍然存在，请将下方的请求编号提供给管理员。</translation>
    </message>
    <message id="connection.label">
        <source>Connection</source>
        <translation>连接</translation>
    </message>
    <message id="toast.label">
        <source>Messages</source>
        <translation>消息</translation>
    </message>
    <message id="status.waits">
        <source>waits for its database</source>
        <translation>正在等待数据库</translation>
    </message>
    <message id="import.notPermitted">
        <source>Importing needs the role Editor. An administrator can grant it.</source>
        <translation>导入需要“编辑者”角色，可请管理员授予。</translation>
    </message>
    <message id="datasources.notPermitted">
        <source>Adding data sources needs the role Admin. An administrator can grant it.</source>
        <translation>添加数据源需要“管理员”角色，可请管理员授予。</translation>
    </message>
    <message id="account.switchOrganisation">
        <source>Switch organisation</source>
        <translation>切换组织</translation>
    </message>
    <message id="role.viewer">
        <source>Viewer</source>
        <translation>查看者</translation>
    </message>
    <message id="role.editor">
        <source>Editor</source>
        <translation>编辑者</translation>
    </message>
    <message id="role.admin">
        <source>Admin</source>
        <translation>管理员</translation>
    </message>
    <message id="role.none">
        <source>No role</source>
        <translation>无角色</translation>
    </message>
    <message id="admin.role">
        <source>Role</source>
        <translation>角色</translation>
    </message>
    <message id="admin.roleHelp">
        <source>Viewers look, editors also make dashboards and alerts, admins also keep people and data sources.</source>
        <translation>查看者只能查看；编辑者还可以创建仪表板和告警；管理员还可以管理人员和数据源。</translation>
    </message>
    <message id="admin.never">
        <source>Never</source>
        <translation>从未</translation>
    </message>
    <message id="admin.login">
        <source>User name</source>
        <translation>用户名</translation>
    </message>
    <message id="admin.disabled">
        <source>Disabled</source>
        <translation>已禁用</translation>
    </message>
    <message id="admin.email">
        <source>E-mail</source>
        <translation>邮箱</translation>
    </message>
    <message id="admin.copied">
        <source>Copied</source>
        <translation>已复制</translation>
    </message>
    <message id="admin.copyLink">
        <source>Copy link</source>
        <translation>复制链接</translation>
    </message>
    <message id="admin.tokens">
        <source>Tokens</source>
        <translation>令牌</translation>
    </message>
    <message id="uses.rules">
        <source>Alert rules</source>
        <translation>告警规则</translation>
    </message>
    <message id="uses.folderPermissions">
        <source>Permissions on folders</source>
        <translation>文件夹权限</translation>
    </message>
    <message id="uses.dashboardPermissions">
        <source>Permissions on dashboards</source>
        <translation>仪表板权限</translation>
    </message>
    <message id="uses.rulesInside">
        <source>Alert rules, which then tell nobody any more</source>
        <translation>告警规则（此后不再通知任何人）</translation>
    </message>
    <message id="uses.homes">
        <source>Home dashboard of</source>
        <translation>将其用作首页仪表板的有</translation>
    </message>
    <message id="uses.counted">
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message id="uses.more">
        <source>%1: %2 and %3 more</source>
        <translation>%1：%2 及另外 %3 项</translation>
    </message>
    <message id="admin.removed">
        <source>Removed %1</source>
        <translation>已移除 %1</translation>
    </message>
    <message id="admin.removeTitle">
        <source>Remove “%1”?</source>
        <translation>移除“%1”？</translation>
    </message>
    <message id="admin.remove">
        <source>Remove</source>
        <translation>移除</translation>
    </message>
    <message id="admin.notChosen">
        <source>%1: nothing is chosen.</source>
        <translation>%1：尚未选择。</translation>
    </message>
    <message id="permission.edit">
        <source>Edit</source>
        <translation>编辑</translation>
    </message>
    <message id="permission.member">
        <source>Member</source>
        <translation>成员</translation>
    </message>
    <message id="permission.view">
        <source>View</source>
        <translation>查看</translation>
    </message>
    <message id="permission.of">
        <source>Permission, %1</source>
        <translation>%1 的权限</translation>
    </message>
    <message id="permission.leaveEffect">
        <source>What the team is permitted no longer holds for this member.</source>
        <translation>该成员将不再拥有此团队的权限。</translation>
    </message>
    <message id="permission.removeEffect">
        <source>This entry ends at once. What other entries permit stays.</source>
        <translation>此条目立即失效，其他条目授予的权限不受影响。</translation>
    </message>
    <message id="permission.level">
        <source>Permission</source>
        <translation>权限</translation>
    </message>
    <message id="permission.for">
        <source>For</source>
        <translation>授予对象</translation>
    </message>
    <message id="admin.linkEnds">
        <source>Its link stops working, for everybody who has it.</source>
        <translation>其链接将对所有持有者失效。</translation>
    </message>
    <message id="admin.mailed">
        <source>Sent</source>
        <translation>已发送</translation>
    </message>
    <message id="admin.invitedBy">
        <source>Invited by</source>
        <translation>邀请人</translation>
    </message>
    <message id="admin.created">
        <source>Created</source>
        <translation>创建时间</translation>
    </message>
    <message id="admin.invitationsAbout">
        <source>An invitation is a link by which somebody makes an account and joins this organisation.</source>
        <translation>邀请是一个链接，对方可通过它创建账号并加入本组织。</translation>
    </message>
    <message id="admin.invitationSent">
        <source>Sent an invitation to %1</source>
        <translation>已向 %1 发送邀请</translation>
    </message>
    <message id="admin.invited">
        <source>Invited %1. Copy the link and pass it on.</source>
        <translation>已邀请 %1。请复制链接并转交对方。</translation>
    </message>
    <message id="admin.inviteTitle">
        <source>Invite to this organisation</source>
        <translation>邀请加入本组织</translation>
    </message>
    <message id="admin.joined">
        <source>%1 has an account and is a member now</source>
        <translation>%1 已有账号，现已成为成员</translation>
    </message>
    <message id="admin.emailOrLogin">
        <source>E-mail or user name</source>
        <translation>邮箱或用户名</translation>
    </message>
    <message id="admin.inviteHelp">
        <source>Who has an account already becomes a member at once.</source>
        <translation>已有账号的人会立即成为成员。</translation>
    </message>
    <message id="admin.sendMail">
        <source>Send the link by e-mail</source>
        <translation>通过邮件发送链接</translation>
    </message>
    <message id="admin.noMail">
        <source>This server sends no e-mail: you get a link to pass on.</source>
        <translation>此服务器不发送邮件：您会得到一个链接，请自行转交。</translation>
    </message>
    <message id="admin.access">
        <source>Access</source>
        <translation>访问权限</translation>
    </message>
    <message id="admin.addMember">
        <source>Add member</source>
        <translation>添加成员</translation>
    </message>
    <message id="admin.user">
        <source>User</source>
        <translation>用户</translation>
    </message>
    <message id="why.of">
        <source>What may %1 do, and why?</source>
        <translation>%1 能做什么，依据是什么？</translation>
    </message>
    <message id="admin.ownRoleTitle">
        <source>Change your own role?</source>
        <translation>更改自己的角色？</translation>
    </message>
    <message id="admin.ownRoleEffect">
        <source>Only an administrator can change it back.</source>
        <translation>只有管理员才能改回。</translation>
    </message>
    <message id="admin.ownRole">
        <source>Change my role</source>
        <translation>更改我的角色</translation>
    </message>
    <message id="admin.roleOf">
        <source>Role, %1</source>
        <translation>%1 的角色</translation>
    </message>
    <message id="admin.removeMemberEffect">
        <source>The user leaves this organisation and its teams, and loses all permissions in it. The account stays.</source>
        <translation>该用户将退出本组织及其团队，并失去在其中的所有权限。账号会保留。</translation>
    </message>
    <message id="admin.add">
        <source>Add</source>
        <translation>添加</translation>
    </message>
    <message id="admin.current">
        <source>Current</source>
        <translation>当前</translation>
    </message>
    <message id="admin.id">
        <source>Id</source>
        <translation>ID</translation>
    </message>
    <message id="admin.organisationAbout">
        <source>It has dashboards, data sources and alerts of its own, which no other sees. You become its admin.</source>
        <translation>组织拥有独立的仪表板、数据源和告警，其他组织不可见。您将成为其管理员。</translation>
    </message>
    <message id="admin.deleteOrganisationEffect">
        <source>Everything in it is deleted, for everybody. The accounts of people stay.</source>
        <translation>其中的所有内容都将被删除，对所有人生效。人员的账号会保留。</translation>
    </message>
    <message id="admin.leaveFirst">
        <source>Switch to another organisation first.</source>
        <translation>请先切换到其他组织。</translation>
    </message>
    <message id="admin.defaults">
        <source>Preferences of members who have none of their own</source>
        <translation>成员未自行设置时使用的偏好设置</translation>
    </message>
    <message id="nav.admin">
        <source>Administration</source>
        <translation>管理</translation>
    </message>
    <message id="permission.title">
        <source>Permissions</source>
        <translation>权限</translation>
    </message>
    <message id="permission.keepers">
        <source>Who keeps it</source>
        <translation>管理者</translation>
    </message>
    <message id="permission.inherited">
        <source>From a folder above</source>
        <translation>继承自上级文件夹</translation>
    </message>
    <message id="permission.add">
        <source>Add permission</source>
        <translation>添加权限</translation>
    </message>
    <message id="permission.rule">
        <source>The strongest entry counts. What a folder permits holds for everything in it. Changes hold at once.</source>
        <translation>以权限最高的条目为准。文件夹的权限适用于其中的所有内容。更改立即生效。</translation>
    </message>
    <message id="why.title">
        <source>Who may do what, and why</source>
        <translation>谁能做什么及其依据</translation>
    </message>
    <message id="admin.members">
        <source>Members</source>
        <translation>成员</translation>
    </message>
    <message id="admin.invitations">
        <source>Invitations</source>
        <translation>邀请</translation>
    </message>
    <message id="admin.invite">
        <source>Invite</source>
        <translation>邀请</translation>
    </message>
    <message id="admin.teams">
        <source>Teams</source>
        <translation>团队</translation>
    </message>
    <message id="admin.newTeam">
        <source>New team</source>
        <translation>新建团队</translation>
    </message>
    <message id="admin.accounts">
        <source>Service accounts</source>
        <translation>服务账号</translation>
    </message>
    <message id="admin.newAccount">
        <source>New service account</source>
        <translation>新建服务账号</translation>
    </message>
    <message id="admin.thisOrganisation">
        <source>This organisation</source>
        <translation>本组织</translation>
    </message>
    <message id="admin.users">
        <source>All users</source>
        <translation>所有用户</translation>
    </message>
    <message id="admin.newUser">
        <source>New user</source>
        <translation>新建用户</translation>
    </message>
    <message id="admin.organisations">
        <source>Organisations</source>
        <translation>组织</translation>
    </message>
    <message id="admin.newOrganisation">
        <source>New organisation</source>
        <translation>新建组织</translation>
    </message>
    <message id="admin.apiDocs">
        <source>HTTP API</source>
        <translation>HTTP API</translation>
    </message>
    <message id="collections.browse">
        <source>Browse</source>
        <translation>浏览</translation>
    </message>
    <message id="collections.playlists">
        <source>Playlists</source>
        <translation>播放列表</translation>
    </message>
    <message id="collections.newPlaylist">
        <source>New playlist</source>
        <translation>新建播放列表</translation>
    </message>
    <message id="collections.library">
        <source>Library panels</source>
        <translation>库面板</translation>
    </message>
    <message id="collections.newPanel">
        <source>New library panel</source>
        <translation>新建库面板</translation>
    </message>
    <message id="collections.snapshots">
        <source>Snapshots</source>
        <translation>快照</translation>
    </message>
    <message id="collections.public">
        <source>Public dashboards</source>
        <translation>公开仪表板</translation>
    </message>
    <message id="admin.accountsAbout">
        <source>A program signs in with a token of a service account, not with the password of a person.</source>
        <translation>程序使用服务账号的令牌登录，而不是使用个人密码。</translation>
    </message>
    <message id="admin.deleteAccountEffect">
        <source>Programs that use its tokens are refused from now on.</source>
        <translation>使用其令牌的程序将从此被拒绝访问。</translation>
    </message>
    <message id="admin.account">
        <source>Service account</source>
        <translation>服务账号</translation>
    </message>
    <message id="admin.accountDisabled">
        <source>Disabled: its tokens are refused</source>
        <translation>已禁用：其令牌会被拒绝</translation>
    </message>
    <message id="admin.teamsAbout">
        <source>A team gets permissions on folders and dashboards for all its members at once.</source>
        <translation>通过团队可一次为所有成员授予文件夹和仪表板的权限。</translation>
    </message>
    <message id="admin.deleteTeamEffect">
        <source>Its members lose what the team was permitted. Their accounts stay.</source>
        <translation>其成员将失去此团队的权限，账号会保留。</translation>
    </message>
    <message id="admin.team">
        <source>Team</source>
        <translation>团队</translation>
    </message>
    <message id="admin.tokenUsed">
        <source>It was last used %1. Programs that have it are refused from now on.</source>
        <translation>上次使用：%1。持有它的程序将从此被拒绝访问。</translation>
    </message>
    <message id="admin.tokenUnused">
        <source>It was never used.</source>
        <translation>从未使用过。</translation>
    </message>
    <message id="admin.revoked">
        <source>Revoked</source>
        <translation>已吊销</translation>
    </message>
    <message id="admin.expired">
        <source>Expired</source>
        <translation>已过期</translation>
    </message>
    <message id="admin.lastUsed">
        <source>Last used</source>
        <translation>上次使用</translation>
    </message>
    <message id="admin.expires">
        <source>Expires</source>
        <translation>过期时间</translation>
    </message>
    <message id="admin.newToken">
        <source>New token</source>
        <translation>新建令牌</translation>
    </message>
    <message id="admin.days">
        <source>Days until it expires</source>
        <translation>有效天数</translation>
    </message>
    <message id="admin.daysHelp">
        <source>Empty: it never does.</source>
        <translation>留空表示永不过期。</translation>
    </message>
    <message id="admin.yourToken">
        <source>Your new token</source>
        <translation>您的新令牌</translation>
    </message>
    <message id="admin.tokenOnce">
        <source>Copy it now: it is shown this once.</source>
        <translation>请立即复制：仅显示这一次。</translation>
    </message>
    <message id="admin.copy">
        <source>Copy</source>
        <translation>复制</translation>
    </message>
    <message id="admin.demote">
        <source>End server administration</source>
        <translation>取消服务器管理员身份</translation>
    </message>
    <message id="admin.promote">
        <source>Make server administrator</source>
        <translation>设为服务器管理员</translation>
    </message>
    <message id="admin.promoteEffect">
        <source>Server administrators keep all users and organisations, and the cluster.</source>
        <translation>服务器管理员可管理所有用户、组织以及集群。</translation>
    </message>
    <message id="admin.disableEffect">
        <source>All sessions end, and nobody can sign in with this account. Its roles and permissions stay.</source>
        <translation>所有会话都将结束，任何人都无法再用此账号登录。其角色和权限会保留。</translation>
    </message>
    <message id="admin.disable">
        <source>Disable</source>
        <translation>禁用</translation>
    </message>
    <message id="admin.deleteUserEffect">
        <source>The account goes with its memberships, permissions and stars. Dashboards that it made stay.</source>
        <translation>账号及其成员身份、权限和收藏都将被删除。其创建的仪表板会保留。</translation>
    </message>
    <message id="admin.enable">
        <source>Enable</source>
        <translation>启用</translation>
    </message>
    <message id="admin.passwordHelp">
        <source>The sessions of this user end.</source>
        <translation>该用户的会话将结束。</translation>
    </message>
    <message id="admin.join">
        <source>Add to an organisation</source>
        <translation>添加到组织</translation>
    </message>
    <message id="admin.serverAdmin">
        <source>Server administrator</source>
        <translation>服务器管理员</translation>
    </message>
    <message id="admin.yes">
        <source>Yes</source>
        <translation>是</translation>
    </message>
    <message id="admin.create">
        <source>Create</source>
        <translation>创建</translation>
    </message>
    <message id="admin.viewersSwitch">
        <source>Viewers need no right to query</source>
        <translation>查看者无需查询权限</translation>
    </message>
    <message id="admin.viewersHelp">
        <source>On: viewers see their dashboards as before, and cannot send data sources queries of their own. Programs that query with a viewer&apos;s token then need the role Editor.</source>
        <translation>开启后：查看者照常查看仪表板，但不能自行向数据源发送查询。使用查看者令牌查询的程序届时需要“编辑者”角色。</translation>
    </message>
    <message id="why.person">
        <source>Check a user</source>
        <translation>检查用户</translation>
    </message>
    <message id="why.thing">
        <source>Folder or dashboard</source>
        <translation>文件夹或仪表板</translation>
    </message>
    <message id="why.admin">
        <source>%1 may view, edit and delete it, and give permissions on it.</source>
        <translation>%1 可以查看、编辑和删除它，并可为其授权。</translation>
    </message>
    <message id="why.edit">
        <source>%1 may view, edit and delete it.</source>
        <translation>%1 可以查看、编辑和删除它。</translation>
    </message>
    <message id="why.view">
        <source>%1 may view it.</source>
        <translation>%1 可以查看它。</translation>
    </message>
    <message id="why.none">
        <source>%1 cannot see it.</source>
        <translation>%1 无法查看它。</translation>
    </message>
    <message id="why.team">
        <source>%1, as a member of the team “%2”</source>
        <translation>%1：因为是团队“%2”的成员</translation>
    </message>
    <message id="why.personal">
        <source>%1, given to this account</source>
        <translation>%1：直接授予此账号</translation>
    </message>
    <message id="why.roleAdmin">
        <source>%1, as every admin of the organisation</source>
        <translation>%1：组织的所有管理员均有此权限</translation>
    </message>
    <message id="why.lowerRole">
        <source>%1, by the role %2, which the role %3 includes</source>
        <translation>%1：来自角色“%2”，该角色包含在角色“%3”中</translation>
    </message>
    <message id="why.default">
        <source>%1, by the default of the role %2</source>
        <translation>%1：来自角色“%2”的默认权限</translation>
    </message>
    <message id="why.role">
        <source>%1, given to the role %2</source>
        <translation>%1：授予角色“%2”</translation>
    </message>
    <message id="why.disabled">
        <source>The account is disabled, so none of its permissions holds.</source>
        <translation>此账号已禁用，其所有权限均不生效。</translation>
    </message>
    <message id="why.noEntry">
        <source>No entry here or on a folder above names this account, one of its teams, or its role (%1).</source>
        <translation>此处及上级文件夹中均没有针对此账号、其团队或其角色（%1）的条目。</translation>
    </message>
    <message id="why.folder">
        <source>on the folder “%1”</source>
        <translation>在文件夹“%1”上</translation>
    </message>
    <message id="why.serverAdmin">
        <source>A server administrator can take any role.</source>
        <translation>服务器管理员可以担任任何角色。</translation>
    </message>
    <message id="why.queries">
        <source>Apart from that, this account may send queries of its own to every data source.</source>
        <translation>此外，此账号可以自行向所有数据源发送查询。</translation>
    </message>
    <message id="collections.openFolder">
        <source>Open folder</source>
        <translation>打开文件夹</translation>
    </message>
    <message id="browse.deleteEffectFolder">
        <source>Everything in it is deleted with it, for everybody.</source>
        <translation>其中的所有内容将一并删除，对所有人生效。</translation>
    </message>
    <message id="source.hostExpected">
        <source>Expected a host and a port, like localhost:5432.</source>
        <translation>应为主机和端口，例如 localhost:5432。</translation>
    </message>
    <message id="source.countExpected">
        <source>Expected a whole number above 0.</source>
        <translation>应为大于 0 的整数。</translation>
    </message>
    <message id="source.unset">
        <source>Not set</source>
        <translation>未设置</translation>
    </message>
    <message id="source.host">
        <source>Host and port</source>
        <translation>主机和端口</translation>
    </message>
    <message id="source.settings">
        <source>Settings</source>
        <translation>设置</translation>
    </message>
    <message id="source.timeout">
        <source>Timeout in seconds</source>
        <translation>超时（秒）</translation>
    </message>
    <message id="source.step">
        <source>Smallest interval</source>
        <translation>最小间隔</translation>
    </message>
    <message id="source.rowLimit">
        <source>Most rows of an answer</source>
        <translation>单次响应的最大行数</translation>
    </message>
    <message id="source.connections">
        <source>Most connections of a node</source>
        <translation>每个节点的最大连接数</translation>
    </message>
    <message id="source.allowWrites">
        <source>Let queries change data</source>
        <translation>允许查询修改数据</translation>
    </message>
    <message id="source.allowWritesHelp">
        <source>Off: each query runs read-only. Give the database user no more rights than everybody who may query should have.</source>
        <translation>关闭时，所有查询均以只读方式运行。数据库用户的权限不应超出每个有权查询的人应有的权限。</translation>
    </message>
    <message id="source.sslmode">
        <source>TLS mode</source>
        <translation>TLS 模式</translation>
    </message>
    <message id="source.timescale">
        <source>It has TimescaleDB</source>
        <translation>已安装 TimescaleDB</translation>
    </message>
    <message id="source.timezone">
        <source>Time zone of the session</source>
        <translation>会话时区</translation>
    </message>
    <message id="source.index">
        <source>Index</source>
        <translation>索引</translation>
    </message>
    <message id="source.indexHelp">
        <source>A name such as logs-*, or with a period below such as [logs-]YYYY.MM.DD.</source>
        <translation>名称，例如 logs-*；若在下方选择了周期，则形如 [logs-]YYYY.MM.DD。</translation>
    </message>
    <message id="source.period">
        <source>Period of an index</source>
        <translation>索引周期</translation>
    </message>
    <message id="source.timeField">
        <source>Time field</source>
        <translation>时间字段</translation>
    </message>
    <message id="source.messageField">
        <source>Field of a log line&apos;s text</source>
        <translation>日志内容字段</translation>
    </message>
    <message id="source.levelField">
        <source>Field of a log line&apos;s level</source>
        <translation>日志级别字段</translation>
    </message>
    <message id="source.sql">
        <source>Tables and series by SQL</source>
        <translation>通过 SQL 查询表和序列</translation>
    </message>
    <message id="source.graphite">
        <source>Series by paths and functions</source>
        <translation>通过路径和函数查询序列</translation>
    </message>
    <message id="source.search">
        <source>Logs and aggregations of documents</source>
        <translation>日志与文档聚合</translation>
    </message>
    <message id="source.reaches">
        <source>Reaches it</source>
        <translation>可连通</translation>
    </message>
    <message id="source.silent">
        <source>Did not say</source>
        <translation>未回复</translation>
    </message>
    <message id="source.cannotReach">
        <source>Cannot use it</source>
        <translation>无法使用</translation>
    </message>
    <message id="source.node">
        <source>Node</source>
        <translation>节点</translation>
    </message>
    <message id="source.fromNodes">
        <source>From each node</source>
        <translation>各节点的结果</translation>
    </message>
    <message id="collections.hidden" numerus="yes">
        <source>%n dashboards that you may not see</source>
        <translation>
            <numerusform>%n 个您无权查看的仪表板</numerusform>
        </translation>
        <extra-one>%n dashboard that you may not see</extra-one>
        <extra-other>%n dashboards that you may not see</extra-other>
    </message>
    <message id="collections.panel">
        <source>Library panel</source>
        <translation>库面板</translation>
    </message>
    <message id="collections.saveFor" numerus="yes">
        <source>Save for %n dashboards</source>
        <translation>
            <numerusform>保存并应用到 %n 个仪表板</numerusform>
        </translation>
        <extra-one>Save for %n dashboard</extra-one>
        <extra-other>Save for %n dashboards</extra-other>
    </message>
    <message id="collections.model">
        <source>Panel as JSON</source>
        <translation>面板的 JSON</translation>
    </message>
    <message id="collections.unused">
        <source>No dashboard uses it.</source>
        <translation>没有仪表板使用它。</translation>
    </message>
    <message id="collections.usedBy">
        <source>Used by</source>
        <translation>使用方</translation>
    </message>
    <message id="collections.dashboards" numerus="yes">
        <source>%n dashboards</source>
        <translation>
            <numerusform>%n 个仪表板</numerusform>
        </translation>
        <extra-one>%n dashboard</extra-one>
        <extra-other>%n dashboards</extra-other>
    </message>
    <message id="collections.libraryAbout">
        <source>A library panel is kept once and shown in many dashboards.</source>
        <translation>库面板只保存一份，可在多个仪表板中显示。</translation>
    </message>
    <message id="collections.inUse">
        <source>“%1” is in use</source>
        <translation>“%1”正在使用中</translation>
    </message>
    <message id="collections.inUseDo">
        <source>It can be deleted when no dashboard shows it any more.</source>
        <translation>不再有仪表板使用它时才能删除。</translation>
    </message>
    <message id="collections.noItems">
        <source>A playlist needs a dashboard or a tag.</source>
        <translation>播放列表至少需要一个仪表板或标记。</translation>
    </message>
    <message id="collections.addDashboard">
        <source>Add a dashboard</source>
        <translation>添加仪表板</translation>
    </message>
    <message id="collections.addTag">
        <source>Add all dashboards with a tag</source>
        <translation>添加带某个标记的所有仪表板</translation>
    </message>
    <message id="collections.tagged">
        <source>All with the tag “%1”</source>
        <translation>所有带标记“%1”的仪表板</translation>
    </message>
    <message id="collections.numbered">
        <source>Dashboard number %1</source>
        <translation>编号为 %1 的仪表板</translation>
    </message>
    <message id="collections.gone">
        <source>%1 (deleted, or not for you to see)</source>
        <translation>%1（已删除，或您无权查看）</translation>
    </message>
    <message id="collections.up">
        <source>Up</source>
        <translation>上移</translation>
    </message>
    <message id="collections.down">
        <source>Down</source>
        <translation>下移</translation>
    </message>
    <message id="collections.play">
        <source>Play</source>
        <translation>播放</translation>
    </message>
    <message id="collections.kiosk">
        <source>Kiosk</source>
        <translation>大屏模式</translation>
    </message>
    <message id="collections.deletePlaylistEffect">
        <source>Screens can no longer play it. Its dashboards stay.</source>
        <translation>各屏幕将无法再播放它。其中的仪表板会保留。</translation>
    </message>
    <message id="collections.interval">
        <source>Time for each dashboard</source>
        <translation>每个仪表板的停留时间</translation>
    </message>
    <message id="collections.playlistsAbout">
        <source>A playlist shows dashboards in turn, as on a screen at the wall.</source>
        <translation>播放列表会轮流显示仪表板，适用于监控大屏等场景。</translation>
    </message>
    <message id="account.switch">
        <source>Switch to</source>
        <translation>切换到</translation>
    </message>
    <message id="account.memberships">
        <source>Organisations and teams</source>
        <translation>组织和团队</translation>
    </message>
    <message id="account.profile">
        <source>Profile</source>
        <translation>个人资料</translation>
    </message>
    <message id="account.changeProfile">
        <source>Change profile</source>
        <translation>修改个人资料</translation>
    </message>
    <message id="sessions.endAll">
        <source>Sign out everywhere…</source>
        <translation>在所有设备上退出登录…</translation>
    </message>
    <message id="sessions.none">
        <source>Signed in nowhere.</source>
        <translation>未在任何设备上登录。</translation>
    </message>
    <message id="collections.snapshotsAbout">
        <source>A snapshot keeps what a dashboard showed, for everybody who has its link. Make one with Share on a dashboard.</source>
        <translation>快照保留仪表板当时显示的内容，持有链接的人都可查看。可通过仪表板上的“分享”创建。</translation>
    </message>
    <message id="collections.revokeEffect">
        <source>Its public link stops working for good. The dashboard stays.</source>
        <translation>其公开链接将永久失效。仪表板会保留。</translation>
    </message>
    <message id="collections.dashboard">
        <source>Dashboard</source>
        <translation>仪表板</translation>
    </message>
    <message id="collections.paused">
        <source>Paused</source>
        <translation>已暂停</translation>
    </message>
    <message id="collections.publish">
        <source>Make a dashboard public</source>
        <translation>公开一个仪表板</translation>
    </message>
    <message id="collections.publicAbout">
        <source>Everybody who has the link of a public dashboard sees its live data, without signing in.</source>
        <translation>持有公开仪表板链接的人无需登录即可查看其实时数据。</translation>
    </message>
    <message id="collections.enabled">
        <source>The link works</source>
        <translation>启用链接</translation>
    </message>
    <message id="collections.timeSelection">
        <source>Visitors choose the time range</source>
        <translation>访客可选择时间范围</translation>
    </message>
    <message id="collections.annotations">
        <source>Visitors see annotations</source>
        <translation>访客可查看标注</translation>
    </message>
    <message id="admin.saved">
        <source>Saved</source>
        <translation>已保存</translation>
    </message>
    <message id="paged.search">
        <source>Search: %1</source>
        <translation>搜索：%1</translation>
    </message>
    <message id="paged.none">
        <source>None yet</source>
        <translation>暂无</translation>
    </message>
    <message id="paged.range">
        <source>%1–%2 of %3</source>
        <translation>第 %1–%2 项，共 %3 项</translation>
    </message>
    <message id="paged.rows">
        <source>%1–%2</source>
        <translation>第 %1–%2 项</translation>
    </message>
    <message id="paged.previous">
        <source>Previous</source>
        <translation>上一页</translation>
    </message>
    <message id="paged.first">
        <source>This is the first page.</source>
        <translation>已是第一页。</translation>
    </message>
    <message id="paged.next">
        <source>Next</source>
        <translation>下一页</translation>
    </message>
    <message id="paged.last">
        <source>This is the last page.</source>
        <translation>已是最后一页。</translation>
    </message>
    <message id="uses.others">
        <source>Others</source>
        <translation>其他</translation>
    </message>
    <message id="uses.unsearched">
        <source>there may be more than could be listed</source>
        <translation>可能还有未能列出的项</translation>
    </message>
    <message id="alerting.rules">
        <source>Rules</source>
        <translation>规则</translation>
    </message>
    <message id="alerting.notifications">
        <source>Notifications</source>
        <translation>通知</translation>
    </message>
    <message id="alerting.silences">
        <source>Silences</source>
        <translation>静默</translation>
    </message>
    <message id="alerting.notPermitted">
        <source>Alerts are for people who are signed in.</source>
        <translation>登录后才能查看告警。</translation>
    </message>
    <message id="alerting.show">
        <source>Show</source>
        <translation>显示</translation>
    </message>
    <message id="alerting.all">
        <source>All</source>
        <translation>全部</translation>
    </message>
    <message id="alerting.showAll">
        <source>Show all</source>
        <translation>显示全部</translation>
    </message>
    <message id="alerting.firing">
        <source>Firing</source>
        <translation>告警中</translation>
    </message>
    <message id="alerting.pending">
        <source>Pending</source>
        <translation>待触发</translation>
    </message>
    <message id="alerting.normal">
        <source>Normal</source>
        <translation>正常</translation>
    </message>
    <message id="alerting.recovering">
        <source>Recovering</source>
        <translation>恢复中</translation>
    </message>
    <message id="alerting.paused">
        <source>Paused</source>
        <translation>已暂停</translation>
    </message>
    <message id="alerting.noData">
        <source>No data</source>
        <translation>无数据</translation>
    </message>
    <message id="alerting.error">
        <source>Error</source>
        <translation>错误</translation>
    </message>
    <message id="alerting.healthy">
        <source>Works</source>
        <extracomment>whether a rule&apos;s queries work</extracomment>
        <translation>正常</translation>
    </message>
    <message id="alerting.failing">
        <source>Fails</source>
        <translation>失败</translation>
    </message>
    <message id="alerting.notYet">
        <source>Not evaluated yet</source>
        <translation>尚未评估</translation>
    </message>
    <message id="alerting.searchRules">
        <source>Search rules</source>
        <translation>搜索规则</translation>
    </message>
    <message id="alerting.state">
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message id="alerting.rule">
        <source>Rule</source>
        <translation>规则</translation>
    </message>
    <message id="alerting.group">
        <source>Group</source>
        <translation>分组</translation>
    </message>
    <message id="alerting.instances">
        <source>Instances</source>
        <extracomment>label sets that a rule found</extracomment>
        <translation>实例</translation>
    </message>
    <message id="alerting.instance">
        <source>Instance</source>
        <translation>实例</translation>
    </message>
    <message id="alerting.evaluated">
        <source>Last evaluation</source>
        <translation>上次评估</translation>
    </message>
    <message id="alerting.health">
        <source>Evaluation</source>
        <extracomment>column: whether it works</extracomment>
        <translation>评估状况</translation>
    </message>
    <message id="alerting.noRules">
        <source>No alert rules</source>
        <translation>没有告警规则</translation>
    </message>
    <message id="alerting.noRuleFits">
        <source>No rule fits the search</source>
        <translation>没有符合搜索条件的规则</translation>
    </message>
    <message id="alerting.ruleGone">
        <source>No such rule</source>
        <translation>规则不存在</translation>
    </message>
    <message id="alerting.ruleGoneDo">
        <source>It was deleted, or you may not see its folder.</source>
        <translation>它已被删除，或您无权查看其文件夹。</translation>
    </message>
    <message id="alerting.failsWord">
        <source>The evaluation fails.</source>
        <extracomment>first words of a banner</extracomment>
        <translation>评估失败。</translation>
    </message>
    <message id="alerting.evaluatedEvery">
        <source>Evaluated every</source>
        <translation>评估间隔</translation>
    </message>
    <message id="alerting.firesAfter">
        <source>Fires after</source>
        <translation>触发前持续时间</translation>
    </message>
    <message id="alerting.labels">
        <source>Labels</source>
        <translation>标签</translation>
    </message>
    <message id="alerting.runbook">
        <source>What to do</source>
        <extracomment>link of a rule</extracomment>
        <translation>处理手册</translation>
    </message>
    <message id="alerting.value">
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message id="alerting.since">
        <source>Since</source>
        <translation>开始于</translation>
    </message>
    <message id="alerting.noInstances">
        <source>Nothing was found at the last evaluation.</source>
        <translation>上次评估未发现任何实例。</translation>
    </message>
    <message id="alerting.moreInstances" numerus="yes">
        <source>and %n more instances</source>
        <translation>
            <numerusform>及另外 %n 个实例</numerusform>
        </translation>
        <extra-one>and %n more instance</extra-one>
        <extra-other>and %n more instances</extra-other>
    </message>
    <message id="alerting.silenceRule">
        <source>Silence this rule…</source>
        <translation>静默此规则…</translation>
    </message>
    <message id="alerting.searchMessages">
        <source>Search notifications</source>
        <translation>搜索通知</translation>
    </message>
    <message id="alerting.sent">
        <source>Sent</source>
        <translation>已发送</translation>
    </message>
    <message id="alerting.open">
        <source>Under way</source>
        <translation>进行中</translation>
    </message>
    <message id="alerting.problems">
        <source>Problems</source>
        <translation>有问题</translation>
    </message>
    <message id="alerting.noMessages">
        <source>Nobody was told anything yet</source>
        <translation>尚未发出任何通知</translation>
    </message>
    <message id="alerting.noMessagesDo">
        <source>Once an alert fires, a row here says who was told, by which node, and why.</source>
        <translation>告警触发后，这里会列出通知了谁、由哪个节点发送以及原因。</translation>
    </message>
    <message id="alerting.noMessageFits">
        <source>No notification fits the search</source>
        <translation>没有符合搜索条件的通知</translation>
    </message>
    <message id="alerting.older">
        <source>Older notifications</source>
        <translation>更早的通知</translation>
    </message>
    <message id="alerting.decided">
        <source>Decided</source>
        <translation>决定时间</translation>
    </message>
    <message id="alerting.about">
        <source>About</source>
        <translation>涉及</translation>
    </message>
    <message id="alerting.message">
        <source>Notification</source>
        <translation>通知</translation>
    </message>
    <message id="alerting.kind">
        <source>Kind</source>
        <translation>类型</translation>
    </message>
    <message id="alerting.receiver">
        <source>Receiver</source>
        <translation>接收方</translation>
    </message>
    <message id="alerting.sentBy">
        <source>Sent by</source>
        <extracomment>column: name of a node</extracomment>
        <translation>发送节点</translation>
    </message>
    <message id="alerting.tries">
        <source>Tries</source>
        <translation>尝试次数</translation>
    </message>
    <message id="alerting.result">
        <source>Result</source>
        <translation>结果</translation>
    </message>
    <message id="alerting.note">
        <source>Note</source>
        <translation>说明</translation>
    </message>
    <message id="alerting.resolved">
        <source>Resolved</source>
        <translation>已恢复</translation>
    </message>
    <message id="alerting.repeat">
        <source>Repeat</source>
        <extracomment>a message that says once more what still fires</extracomment>
        <translation>重复提醒</translation>
    </message>
    <message id="alerting.test">
        <source>Test</source>
        <translation>测试</translation>
    </message>
    <message id="alerting.waiting">
        <source>Waits</source>
        <translation>等待中</translation>
    </message>
    <message id="alerting.sending">
        <source>Is sent</source>
        <translation>发送中</translation>
    </message>
    <message id="alerting.unsure">
        <source>Unknown</source>
        <extracomment>nobody knows whether the message arrived</extracomment>
        <translation>未知</translation>
    </message>
    <message id="alerting.notDelivered">
        <source>Not delivered</source>
        <translation>未送达</translation>
    </message>
    <message id="alerting.replaced">
        <source>Replaced</source>
        <extracomment>by a newer message</extracomment>
        <translation>已被取代</translation>
    </message>
    <message id="alerting.maybeTwice">
        <source>Maybe twice</source>
        <translation>可能重复</translation>
    </message>
    <message id="alerting.untold">
        <source>Not told, and why</source>
        <translation>未通知的告警及原因</translation>
    </message>
    <message id="alerting.untoldAbout">
        <source>what the last look at each group decided</source>
        <translation>各分组上次检查的结论</translation>
    </message>
    <message id="alerting.whyNot">
        <source>Why not</source>
        <translation>未通知原因</translation>
    </message>
    <message id="alerting.nextLook">
        <source>Next look</source>
        <translation>下次检查</translation>
    </message>
    <message id="alerting.untoldSilences">
        <source>What is silenced stands under</source>
        <translation>被静默的告警见</translation>
    </message>
    <message id="alerting.why">
        <source>Why</source>
        <translation>原因</translation>
    </message>
    <message id="alerting.triesOf">
        <source>Who tried what</source>
        <translation>各节点的尝试记录</translation>
    </message>
    <message id="alerting.noTries">
        <source>No node has tried to send it yet.</source>
        <translation>尚无节点尝试发送。</translation>
    </message>
    <message id="alerting.delivered">
        <source>Delivered</source>
        <translation>已送达</translation>
    </message>
    <message id="alerting.tryFailed">
        <source>Failed</source>
        <translation>失败</translation>
    </message>
    <message id="alerting.rejected">
        <source>Refused by the receiver</source>
        <translation>被接收方拒绝</translation>
    </message>
    <message id="alerting.noAnswer">
        <source>No answer</source>
        <translation>无响应</translation>
    </message>
    <message id="alerting.nodeLost">
        <source>The node was gone before it said what happened</source>
        <translation>节点在报告结果之前已失联</translation>
    </message>
    <message id="alerting.settled">
        <source>Settled by a person</source>
        <translation>已人工处理</translation>
    </message>
    <message id="alerting.within">
        <source>within %1</source>
        <extracomment>%1: a length of time</extracomment>
        <translation>用时 %1</translation>
    </message>
    <message id="alerting.unsureAbout">
        <source>It may have arrived; the node that sent it could not tell.</source>
        <translation>可能已送达，但发送节点无法确定。</translation>
    </message>
    <message id="alerting.itArrived">
        <source>It arrived</source>
        <translation>确认已送达</translation>
    </message>
    <message id="alerting.sendAgain">
        <source>Send it again</source>
        <translation>重新发送</translation>
    </message>
    <message id="alerting.settledSent">
        <source>Noted as sent</source>
        <translation>已记为已发送</translation>
    </message>
    <message id="alerting.settledResend">
        <source>It will be sent again</source>
        <translation>将重新发送</translation>
    </message>
    <message id="alerting.firingResolved">
        <source>%1 firing, %2 resolved</source>
        <translation>%1 条告警中，%2 条已恢复</translation>
    </message>
    <message id="alerting.key">
        <source>Key</source>
        <extracomment>name of a message that stays the same when it is repeated</extracomment>
        <translation>唯一键</translation>
    </message>
    <message id="alerting.payload">
        <source>What the receiver got</source>
        <translation>接收方收到的内容</translation>
    </message>
    <message id="alerting.endsItself">
        <source>Ends by itself</source>
        <translation>自动结束</translation>
    </message>
    <message id="alerting.heldNow">
        <source>Silenced now</source>
        <translation>当前已静默</translation>
    </message>
    <message id="alerting.acknowledged">
        <source>Acknowledged</source>
        <translation>已认领</translation>
    </message>
    <message id="alerting.active">
        <source>Holds</source>
        <extracomment>a silence that is in force</extracomment>
        <translation>生效中</translation>
    </message>
    <message id="alerting.begins">
        <source>Begins later</source>
        <translation>尚未开始</translation>
    </message>
    <message id="alerting.ended">
        <source>Ended</source>
        <translation>已结束</translation>
    </message>
    <message id="alerting.alerts">
        <source>Alerts</source>
        <translation>告警</translation>
    </message>
    <message id="alerting.comment">
        <source>Reason</source>
        <translation>原因</translation>
    </message>
    <message id="alerting.from">
        <source>From</source>
        <translation>开始</translation>
    </message>
    <message id="alerting.until">
        <source>Until</source>
        <translation>结束</translation>
    </message>
    <message id="alerting.change">
        <source>Change</source>
        <translation>修改</translation>
    </message>
    <message id="alerting.end">
        <source>End</source>
        <translation>结束</translation>
    </message>
    <message id="alerting.endTitle">
        <source>End the silence?</source>
        <translation>结束此静默？</translation>
    </message>
    <message id="alerting.endEffect">
        <source>Alerts with %1 are told again from the next look at their groups on.</source>
        <extracomment>%1: conditions such as team=&quot;core&quot;</extracomment>
        <translation>从所在分组的下次检查起，匹配 %1 的告警将重新发出通知。</translation>
    </message>
    <message id="alerting.endDone">
        <source>The silence has ended</source>
        <translation>静默已结束</translation>
    </message>
    <message id="alerting.newSilence">
        <source>New silence</source>
        <translation>新建静默</translation>
    </message>
    <message id="alerting.changeSilence">
        <source>Change the silence</source>
        <translation>修改静默</translation>
    </message>
    <message id="alerting.noSilences">
        <source>Nothing is silenced</source>
        <translation>没有静默</translation>
    </message>
    <message id="alerting.noSilencesDo">
        <source>A silence keeps alerts from being told for a while, on all nodes. They go on firing.</source>
        <translation>静默可在一段时间内阻止告警发出通知，对所有节点生效。告警本身仍保持触发。</translation>
    </message>
    <message id="alerting.silence">
        <source>Silence</source>
        <extracomment>button that makes a silence</extracomment>
        <translation>静默</translation>
    </message>
    <message id="alerting.save">
        <source>Save</source>
        <translation>保存</translation>
    </message>
    <message id="alerting.silenceWhich">
        <source>Alerts with all of these labels</source>
        <translation>同时具有以下标签的告警</translation>
    </message>
    <message id="alerting.label">
        <source>Label</source>
        <translation>标签</translation>
    </message>
    <message id="alerting.operator">
        <source>Is</source>
        <extracomment>column between a label and its value: =, !=, =~, !~</extracomment>
        <translation>运算符</translation>
    </message>
    <message id="alerting.addMatcher">
        <source>Another label</source>
        <translation>添加标签</translation>
    </message>
    <message id="alerting.removeMatcher">
        <source>Remove this label</source>
        <translation>移除此标签</translation>
    </message>
    <message id="alerting.matcherMissing">
        <source>A silence needs a label at least.</source>
        <translation>静默至少需要一个标签。</translation>
    </message>
    <message id="alerting.matcherTooWide">
        <source>These labels fit every alert. Name one that only those have that you mean.</source>
        <translation>这些标签会匹配所有告警。请指定一个只有目标告警才有的标签。</translation>
    </message>
    <message id="alerting.commentMissing">
        <source>Say why, so that others know whether it may end.</source>
        <translation>请说明原因，以便他人判断能否结束此静默。</translation>
    </message>
    <message id="alerting.commentHelp">
        <source>Others see it with your name.</source>
        <translation>他人会看到原因和您的名字。</translation>
    </message>
    <message id="alerting.howLong">
        <source>For</source>
        <translation>时长</translation>
    </message>
    <message id="alerting.asItIs">
        <source>Until it was to end anyway</source>
        <translation>保持原定结束时间</translation>
    </message>
    <message id="alerting.endsAt">
        <source>Ends %1</source>
        <extracomment>%1: date and time</extracomment>
        <translation>结束于 %1</translation>
    </message>
    <message id="alerting.affects" numerus="yes">
        <source>Silences %n alerts that fire now.</source>
        <translation>
            <numerusform>将静默 %n 条正在触发的告警。</numerusform>
        </translation>
        <extra-one>Silences %n alert that fires now.</extra-one>
        <extra-other>Silences %n alerts that fire now.</extra-other>
    </message>
    <message id="alerting.affectsLater">
        <source>The alerts that it silences show here.</source>
        <translation>将被静默的告警会显示在这里。</translation>
    </message>
    <message id="alerting.silenceMade">
        <source>Silenced</source>
        <translation>已静默</translation>
    </message>
    <message id="alerting.silenceChanged">
        <source>The silence was changed</source>
        <translation>静默已修改</translation>
    </message>
    <message id="alerting.nothingToWatch">
        <source>This panel has no query that a rule could watch.</source>
        <translation>此面板没有可供规则监控的查询。</translation>
    </message>
    <message id="alerting.newFromPanel">
        <source>New alert rule</source>
        <translation>新建告警规则</translation>
    </message>
    <message id="alerting.export">
        <source>Export</source>
        <translation>导出</translation>
    </message>
    <message id="alerting.asOfTitle">
        <source>Alerting as of %1</source>
        <translation>%1 时的告警状况</translation>
    </message>
    <message id="alerting.truncatedWord">
        <source>This is not all.</source>
        <translation>结果不完整。</translation>
    </message>
    <message id="alerting.truncated">
        <source>There was more than one answer holds. The page of a rule explains its alerts.</source>
        <translation>内容超出了单次响应的上限。可在规则页面查看其告警的说明。</translation>
    </message>
    <message id="alerting.noSilenceThen">
        <source>Nothing was silenced.</source>
        <translation>当时没有静默。</translation>
    </message>
    <message id="alerting.noMessageThen">
        <source>Nobody was told anything.</source>
        <translation>当时未发出任何通知。</translation>
    </message>
    <message id="alerting.policyVersion">
        <source>Policies, version %1</source>
        <translation>策略（版本 %1）</translation>
    </message>
    <message id="alerting.editNamed">
        <source>Edit “%1”</source>
        <translation>编辑“%1”</translation>
    </message>
    <message id="alerting.unsaved">
        <source>Not saved yet</source>
        <translation>尚未保存</translation>
    </message>
    <message id="alerting.shortForm">
        <source>Short form</source>
        <translation>简易表单</translation>
    </message>
    <message id="alerting.tooLong">
        <source>The short form has one query and one threshold.</source>
        <translation>简易表单只支持一个查询和一个阈值。</translation>
    </message>
    <message id="alerting.longForm">
        <source>Long form</source>
        <translation>完整表单</translation>
    </message>
    <message id="alerting.conflictWord">
        <source>%1 saved this rule meanwhile.</source>
        <translation>%1 在此期间保存了此规则。</translation>
    </message>
    <message id="alerting.somebody">
        <source>Somebody</source>
        <translation>其他人</translation>
    </message>
    <message id="alerting.overwrite">
        <source>Save mine over it</source>
        <translation>用我的版本覆盖</translation>
    </message>
    <message id="alerting.conflict">
        <source>What you typed is still here. Their version stays in the history.</source>
        <translation>您输入的内容仍在。对方的版本会保留在历史记录中。</translation>
    </message>
    <message id="alerting.upperEnd">
        <source>Upper end</source>
        <translation>上限</translation>
    </message>
    <message id="alerting.firesWhen">
        <source>Fires when it</source>
        <translation>触发条件</translation>
    </message>
    <message id="alerting.ownRecovery">
        <source>Recover at another value, so that it does not flap</source>
        <translation>使用单独的恢复值，避免告警抖动</translation>
    </message>
    <message id="alerting.recoversWhen">
        <source>Recovers when it</source>
        <translation>恢复条件</translation>
    </message>
    <message id="alerting.recoveryValue">
        <source>Recovery value</source>
        <translation>恢复值</translation>
    </message>
    <message id="alerting.take">
        <source>Take</source>
        <translation>取值方式</translation>
    </message>
    <message id="alerting.input">
        <source>Input</source>
        <translation>输入</translation>
    </message>
    <message id="alerting.inputMissing">
        <source>Expected a query or an expression of this rule</source>
        <translation>应为此规则的某个查询或表达式</translation>
    </message>
    <message id="alerting.gaps">
        <source>Gaps</source>
        <translation>缺失值</translation>
    </message>
    <message id="alerting.classicAbout">
        <source>One alert for all series</source>
        <translation>所有序列合为一条告警</translation>
    </message>
    <message id="alerting.addCondition">
        <source>Add condition</source>
        <translation>添加条件</translation>
    </message>
    <message id="alerting.join">
        <source>Joined by</source>
        <translation>组合方式</translation>
    </message>
    <message id="alerting.formula">
        <source>Formula</source>
        <translation>公式</translation>
    </message>
    <message id="alerting.formulaHelp">
        <source>Such as $A / $B &gt; 0.05. Series are paired by their labels.</source>
        <translation>例如 $A / $B &gt; 0.05。序列按标签配对。</translation>
    </message>
    <message id="alerting.asJson">
        <source>As JSON</source>
        <translation>JSON 形式</translation>
    </message>
    <message id="alerting.summaryHelp">
        <source>{{ $labels.instance }} and {{ $values.B }} are replaced for each alert.</source>
        <translation>{{ $labels.instance }} 和 {{ $values.B }} 会替换为每条告警的实际值。</translation>
    </message>
    <message id="alerting.runbookAddress">
        <source>Address of the runbook</source>
        <translation>处理手册地址</translation>
    </message>
    <message id="alerting.annotations">
        <source>Other annotations</source>
        <translation>其他注解</translation>
    </message>
    <message id="alerting.annotation">
        <source>Annotation</source>
        <translation>注解</translation>
    </message>
    <message id="alerting.addAnnotation">
        <source>Add annotation</source>
        <translation>添加注解</translation>
    </message>
    <message id="alerting.none">
        <source>None</source>
        <translation>无</translation>
    </message>
    <message id="alerting.panel">
        <source>Panel</source>
        <translation>面板</translation>
    </message>
    <message id="alerting.nobody">
        <source>Nobody</source>
        <translation>无人</translation>
    </message>
    <message id="alerting.preview">
        <source>Preview</source>
        <translation>预览</translation>
    </message>
    <message id="alerting.wouldFire">
        <source>The condition holds for %1 of %2</source>
        <translation>%2 个实例中有 %1 个满足条件</translation>
    </message>
    <message id="alerting.whoIsTold">
        <source>Who would be told</source>
        <translation>将通知谁</translation>
    </message>
    <message id="alerting.ofFirst">
        <source>of the first %1 alerts</source>
        <translation>基于前 %1 条告警</translation>
    </message>
    <message id="alerting.queryNamed">
        <source>Query %1</source>
        <translation>查询 %1</translation>
    </message>
    <message id="alerting.chartLater">
        <source>The query shows here as you type</source>
        <translation>输入时，查询结果会显示在这里</translation>
    </message>
    <message id="alerting.randomWalk">
        <source>Random walk</source>
        <translation>随机游走</translation>
    </message>
    <message id="alerting.givenValues">
        <source>Given values</source>
        <translation>指定值</translation>
    </message>
    <message id="alerting.asksFor">
        <source>Asks for</source>
        <translation>查询内容</translation>
    </message>
    <message id="alerting.instant">
        <source>The newest value</source>
        <translation>最新值</translation>
    </message>
    <message id="alerting.range">
        <source>A range of time</source>
        <translation>一段时间范围</translation>
    </message>
    <message id="alerting.leavesOut">
        <source>Leaves out the last</source>
        <translation>排除最近</translation>
    </message>
    <message id="alerting.scenario">
        <source>Scenario</source>
        <translation>场景</translation>
    </message>
    <message id="alerting.values">
        <source>Values</source>
        <translation>值</translation>
    </message>
    <message id="alerting.moreSettings">
        <source>More settings</source>
        <translation>更多设置</translation>
    </message>
    <message id="alerting.alertName">
        <source>Its alerts are called %1, as in the file that it came from (alert_name in YAML).</source>
        <translation>其告警名为 %1，与来源文件一致（YAML 中的 alert_name）。</translation>
    </message>
    <message id="alerting.addPoint">
        <source>Add contact point</source>
        <translation>添加联络点</translation>
    </message>
    <message id="alerting.name">
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message id="alerting.folderAndLabels">
        <source>Folder and labels</source>
        <translation>文件夹和标签</translation>
    </message>
    <message id="alerting.messageText">
        <source>Message</source>
        <translation>消息</translation>
    </message>
    <message id="alerting.alertRule">
        <source>Alert rule</source>
        <translation>告警规则</translation>
    </message>
    <message id="alerting.recordingRule">
        <source>Recording rule</source>
        <translation>记录规则</translation>
    </message>
    <message id="alerting.writtenTo">
        <source>Written to</source>
        <translation>写入到</translation>
    </message>
    <message id="alerting.default">
        <source>Default</source>
        <translation>默认</translation>
    </message>
    <message id="alerting.folderHelp">
        <source>Who may see or edit the folder may see or edit the rule.</source>
        <translation>有权查看或编辑文件夹的人，也有权查看或编辑此规则。</translation>
    </message>
    <message id="alerting.folderMissing">
        <source>Expected a folder</source>
        <translation>请选择文件夹</translation>
    </message>
    <message id="alerting.newFolder">
        <source>New folder</source>
        <translation>新建文件夹</translation>
    </message>
    <message id="alerting.firesAfterHelp">
        <source>Until then it is pending.</source>
        <translation>在此之前处于待触发状态。</translation>
    </message>
    <message id="alerting.intervalSharedWord">
        <source>This changes the whole group.</source>
        <translation>这会更改整个分组。</translation>
    </message>
    <message id="alerting.intervalShared">
        <source>Its other rules are evaluated every %1 so far.</source>
        <translation>组内其他规则目前每 %1 评估一次。</translation>
    </message>
    <message id="alerting.keepLast">
        <source>The state before</source>
        <translation>保持之前的状态</translation>
    </message>
    <message id="alerting.missingSeries">
        <source>Evaluations until a missing series resolves</source>
        <translation>序列消失后经几次评估视为恢复</translation>
    </message>
    <message id="alerting.onNoData">
        <source>State without data</source>
        <translation>无数据时的状态</translation>
    </message>
    <message id="alerting.onError">
        <source>State when the query fails</source>
        <translation>查询失败时的状态</translation>
    </message>
    <message id="alerting.copyOf">
        <source>%1 (copy)</source>
        <translation>%1（副本）</translation>
    </message>
    <message id="alerting.provisionedRule">
        <source>This rule is provisioned: change it where it comes from.</source>
        <translation>此规则是预配的，请在其来源处修改。</translation>
    </message>
    <message id="alerting.queryMissing">
        <source>Expected a query</source>
        <translation>请输入查询</translation>
    </message>
    <message id="alerting.removeNamed">
        <source>Remove %1</source>
        <translation>移除 %1</translation>
    </message>
    <message id="alerting.addQuery">
        <source>Add query</source>
        <translation>添加查询</translation>
    </message>
    <message id="alerting.addExpression">
        <source>Add expression</source>
        <translation>添加表达式</translation>
    </message>
    <message id="alerting.recorded">
        <source>What is recorded</source>
        <translation>记录的内容</translation>
    </message>
    <message id="alerting.condition">
        <source>Condition</source>
        <translation>条件</translation>
    </message>
    <message id="alerting.conditionHelp">
        <source>An alert fires for each of its series that is not 0.</source>
        <translation>其中每个不为 0 的序列都会触发一条告警。</translation>
    </message>
    <message id="alerting.reduce">
        <source>Reduce</source>
        <translation>归约</translation>
    </message>
    <message id="alerting.math">
        <source>Maths</source>
        <translation>数学运算</translation>
    </message>
    <message id="alerting.threshold">
        <source>Threshold</source>
        <translation>阈值</translation>
    </message>
    <message id="alerting.resample">
        <source>Resample</source>
        <translation>重采样</translation>
    </message>
    <message id="alerting.classic">
        <source>Classic conditions</source>
        <translation>经典条件</translation>
    </message>
    <message id="alerting.last">
        <source>Last value</source>
        <translation>最新值</translation>
    </message>
    <message id="alerting.min">
        <source>Minimum</source>
        <translation>最小值</translation>
    </message>
    <message id="alerting.max">
        <source>Maximum</source>
        <translation>最大值</translation>
    </message>
    <message id="alerting.sum">
        <source>Sum</source>
        <translation>总和</translation>
    </message>
    <message id="alerting.mean">
        <source>Mean</source>
        <translation>平均值</translation>
    </message>
    <message id="alerting.median">
        <source>Median</source>
        <translation>中位数</translation>
    </message>
    <message id="alerting.count">
        <source>Count</source>
        <translation>计数</translation>
    </message>
    <message id="alerting.countValues">
        <source>Count without gaps</source>
        <translation>非空计数</translation>
    </message>
    <message id="alerting.diff">
        <source>Difference</source>
        <translation>差值</translation>
    </message>
    <message id="alerting.diffAbs">
        <source>Absolute difference</source>
        <translation>绝对差值</translation>
    </message>
    <message id="alerting.percentDiff">
        <source>Difference in percent</source>
        <translation>百分比差值</translation>
    </message>
    <message id="alerting.percentDiffAbs">
        <source>Absolute difference in percent</source>
        <translation>绝对百分比差值</translation>
    </message>
    <message id="alerting.leaveEmpty">
        <source>Stay empty</source>
        <translation>保持为空</translation>
    </message>
    <message id="alerting.pad">
        <source>Get the value before</source>
        <translation>用前一个值填充</translation>
    </message>
    <message id="alerting.backfill">
        <source>Get the value after</source>
        <translation>用后一个值填充</translation>
    </message>
    <message id="alerting.strict">
        <source>Spoil the result</source>
        <translation>使结果无效</translation>
    </message>
    <message id="alerting.dropGaps">
        <source>Are left out</source>
        <translation>丢弃</translation>
    </message>
    <message id="alerting.replaceGaps">
        <source>Are replaced</source>
        <translation>替换</translation>
    </message>
    <message id="alerting.above">
        <source>is above</source>
        <translation>大于</translation>
    </message>
    <message id="alerting.below">
        <source>is below</source>
        <translation>小于</translation>
    </message>
    <message id="alerting.inRange">
        <source>is between</source>
        <translation>在区间内</translation>
    </message>
    <message id="alerting.outOfRange">
        <source>is outside</source>
        <translation>在区间外</translation>
    </message>
    <message id="alerting.atLeast">
        <source>is at least</source>
        <translation>大于等于</translation>
    </message>
    <message id="alerting.atMost">
        <source>is at most</source>
        <translation>小于等于</translation>
    </message>
    <message id="alerting.equals">
        <source>equals</source>
        <translation>等于</translation>
    </message>
    <message id="alerting.differs">
        <source>is not</source>
        <translation>不等于</translation>
    </message>
    <message id="alerting.inRangeOrOn">
        <source>is between or on</source>
        <translation>在区间内（含边界）</translation>
    </message>
    <message id="alerting.outOfRangeOrOn">
        <source>is outside or on</source>
        <translation>在区间外（含边界）</translation>
    </message>
    <message id="alerting.noValue">
        <source>has no value</source>
        <translation>没有值</translation>
    </message>
    <message id="alerting.and">
        <source>and</source>
        <translation>且</translation>
    </message>
    <message id="alerting.or">
        <source>or</source>
        <translation>或</translation>
    </message>
    <message id="alerting.reduced">
        <source>%1 of %2</source>
        <translation>%2 的%1</translation>
    </message>
    <message id="alerting.resampled">
        <source>%1 of %2 for each %3</source>
        <translation>%2 每 %3 的%1</translation>
    </message>
    <message id="alerting.untilRecovered">
        <source>%1, until %2</source>
        <translation>%1，直到 %2</translation>
    </message>
    <message id="alerting.expectedIn">
        <source>Expected %1 in %2</source>
        <translation>%2 应为 %1</translation>
    </message>
    <message id="alerting.asYaml">
        <source>The rule as YAML</source>
        <translation>规则的 YAML</translation>
    </message>
    <message id="alerting.choose">
        <source>Choose…</source>
        <translation>请选择…</translation>
    </message>
    <message id="alerting.numberExpected">
        <source>Expected a number like 0.95</source>
        <translation>应为数字，例如 0.95</translation>
    </message>
    <message id="alerting.durationExpected">
        <source>Expected a duration like 30s, 5m or 1h</source>
        <translation>应为时长，例如 30s、5m 或 1h</translation>
    </message>
    <message id="alerting.labelsExpected">
        <source>Expected labels like team=core, with commas between them</source>
        <translation>应为标签，例如 team=core，多个标签用英文逗号分隔</translation>
    </message>
    <message id="alerting.jsonExpected">
        <source>Expected JSON</source>
        <translation>应为 JSON</translation>
    </message>
    <message id="alerting.at">
        <source>At</source>
        <translation>时间</translation>
    </message>
    <message id="alerting.atExamples">
        <source>now, 03:12, now-2h</source>
        <translation>now、03:12、now-2h</translation>
    </message>
    <message id="alerting.momentExpected">
        <source>Expected a time like 03:12, now-2h or 2026-01-31 03:12</source>
        <translation>应为时间，例如 03:12、now-2h 或 2026-01-31 03:12</translation>
    </message>
    <message id="alerting.nameMissing">
        <source>Expected a name</source>
        <translation>请输入名称</translation>
    </message>
    <message id="alerting.addLabel">
        <source>Add label</source>
        <translation>添加标签</translation>
    </message>
    <message id="alerting.nameTaken">
        <source>This name is taken</source>
        <translation>此名称已被占用</translation>
    </message>
    <message id="alerting.remove">
        <source>Remove</source>
        <translation>移除</translation>
    </message>
    <message id="alerting.deleteTitle">
        <source>Delete “%1”?</source>
        <translation>删除“%1”？</translation>
    </message>
    <message id="alerting.delete">
        <source>Delete</source>
        <translation>删除</translation>
    </message>
    <message id="alerting.discardTitle">
        <source>Discard your changes?</source>
        <translation>放弃更改？</translation>
    </message>
    <message id="alerting.discardEffect">
        <source>They have not been saved.</source>
        <translation>这些更改尚未保存。</translation>
    </message>
    <message id="alerting.discard">
        <source>Discard</source>
        <translation>放弃</translation>
    </message>
    <message id="alerting.onlyOfRule">
        <source>Only the notifications of one rule.</source>
        <translation>仅显示一条规则的通知。</translation>
    </message>
    <message id="alerting.onlyResult">
        <source>Only notifications with the result “%1”.</source>
        <translation>仅显示结果为“%1”的通知。</translation>
    </message>
    <message id="alerting.inPlaceOf">
        <source>in place of %1</source>
        <translation>代替 %1</translation>
    </message>
    <message id="alerting.contactPoints">
        <source>Contact points</source>
        <translation>联络点</translation>
    </message>
    <message id="alerting.policies">
        <source>Policies</source>
        <translation>策略</translation>
    </message>
    <message id="alerting.templates">
        <source>Templates</source>
        <translation>模板</translation>
    </message>
    <message id="alerting.asOf">
        <source>As of</source>
        <translation>回溯</translation>
    </message>
    <message id="alerting.import">
        <source>Import</source>
        <translation>导入</translation>
    </message>
    <message id="alerting.trial">
        <source>Trial</source>
        <translation>试运行</translation>
    </message>
    <message id="alerting.byFile">
        <source>Provisioned by a file</source>
        <translation>由文件预配</translation>
    </message>
    <message id="alerting.byApi">
        <source>Provisioned by the API</source>
        <translation>由 API 预配</translation>
    </message>
    <message id="alerting.byDashboard">
        <source>Part of a dashboard</source>
        <translation>属于仪表板</translation>
    </message>
    <message id="alerting.provisioned">
        <source>Provisioned</source>
        <translation>已预配</translation>
    </message>
    <message id="alerting.showMore" numerus="yes">
        <source>Show more (%n left)</source>
        <translation>
            <numerusform>显示更多（还有 %n 项）</numerusform>
        </translation>
        <extra-one>Show more (%n left)</extra-one>
        <extra-other>Show more (%n left)</extra-other>
    </message>
    <message id="alerting.rehearse">
        <source>Rehearse</source>
        <translation>演练</translation>
    </message>
    <message id="alerting.rehearsal">
        <source>Rehearsal</source>
        <translation>演练</translation>
    </message>
    <message id="alerting.rehearsalAbout">
        <source>Your edit, run over the past. Nothing is saved or sent.</source>
        <translation>用历史数据试跑您的修改，不会保存或发送任何内容。</translation>
    </message>
    <message id="alerting.lookBack">
        <source>Looks back</source>
        <translation>回看时长</translation>
    </message>
    <message id="alerting.wouldSend" numerus="yes">
        <source>%n messages with your edit,</source>
        <translation>
            <numerusform>修改后有 %n 条消息，</numerusform>
        </translation>
        <extra-one>%n message with your edit,</extra-one>
        <extra-other>%n messages with your edit,</extra-other>
    </message>
    <message id="alerting.withoutEdit">
        <source>%1 without it.</source>
        <translation>修改前有 %1 条。</translation>
    </message>
    <message id="alerting.onlyDifferent">
        <source>Only what differs</source>
        <translation>仅显示差异</translation>
    </message>
    <message id="alerting.before">
        <source>Before</source>
        <translation>修改前</translation>
    </message>
    <message id="alerting.dropped">
        <source>Dropped</source>
        <translation>不再发送</translation>
    </message>
    <message id="alerting.after">
        <source>After</source>
        <translation>修改后</translation>
    </message>
    <message id="alerting.added">
        <source>New</source>
        <translation>新增</translation>
    </message>
    <message id="alerting.configConflict">
        <source>Somebody changed this meanwhile. What you typed is still here; saving again replaces their change.</source>
        <translation>其他人在此期间做了更改。您输入的内容仍在；再次保存将覆盖对方的更改。</translation>
    </message>
    <message id="alerting.searchPoints">
        <source>Search contact points</source>
        <translation>搜索联络点</translation>
    </message>
    <message id="alerting.newPoint">
        <source>New contact point</source>
        <translation>新建联络点</translation>
    </message>
    <message id="alerting.noPointFits">
        <source>No contact point fits the search</source>
        <translation>没有符合搜索条件的联络点</translation>
    </message>
    <message id="alerting.noIntegrations">
        <source>Without an integration it tells nobody.</source>
        <translation>没有集成，因此不会通知任何人。</translation>
    </message>
    <message id="alerting.usedBy">
        <source>Used by</source>
        <translation>使用方</translation>
    </message>
    <message id="alerting.unused">
        <source>Not used</source>
        <translation>未使用</translation>
    </message>
    <message id="alerting.policyCount" numerus="yes">
        <source>%n policies</source>
        <translation>
            <numerusform>%n 条策略</numerusform>
        </translation>
        <extra-one>%n policy</extra-one>
        <extra-other>%n policies</extra-other>
    </message>
    <message id="alerting.ruleCount" numerus="yes">
        <source>%n rules</source>
        <translation>
            <numerusform>%n 条规则</numerusform>
        </translation>
        <extra-one>%n rule</extra-one>
        <extra-other>%n rules</extra-other>
    </message>
    <message id="alerting.asFallback">
        <source>%1, as its fallback</source>
        <translation>%1（用作其备用）</translation>
    </message>
    <message id="alerting.sendsNothing">
        <source>Stored only: it sends nothing</source>
        <translation>仅保存，不发送任何消息</translation>
    </message>
    <message id="alerting.lastDelivery">
        <source>Last delivery</source>
        <translation>上次投递</translation>
    </message>
    <message id="alerting.fallsBackTo">
        <source>After %1, %2 is told in its place.</source>
        <translation>%1 后改为通知 %2。</translation>
    </message>
    <message id="alerting.fallsBack">
        <source>After %1, the next one is told in its place.</source>
        <translation>%1 后改为通知下一个集成。</translation>
    </message>
    <message id="alerting.deleteEffect">
        <source>This holds on all nodes at once and cannot be undone.</source>
        <translation>此操作立即在所有节点上生效，且无法撤销。</translation>
    </message>
    <message id="alerting.inUse">
        <source>It is in use.</source>
        <translation>正在使用中。</translation>
    </message>
    <message id="alerting.groupBy">
        <source>Group by</source>
        <translation>分组依据</translation>
    </message>
    <message id="alerting.groupByHelp">
        <source>Alerts that agree in these labels share a message. Three dots stand for all labels.</source>
        <translation>这些标签相同的告警会合并为一条消息。三个英文句点表示所有标签。</translation>
    </message>
    <message id="alerting.groupWait">
        <source>Group wait</source>
        <translation>分组等待</translation>
    </message>
    <message id="alerting.groupWaitHelp">
        <source>Before the first message</source>
        <translation>发送第一条消息之前</translation>
    </message>
    <message id="alerting.groupInterval">
        <source>Group interval</source>
        <translation>分组间隔</translation>
    </message>
    <message id="alerting.groupIntervalHelp">
        <source>Between messages about changes</source>
        <translation>两条变更消息之间</translation>
    </message>
    <message id="alerting.repeatInterval">
        <source>Repeat interval</source>
        <translation>重复间隔</translation>
    </message>
    <message id="alerting.repeatIntervalHelp">
        <source>Between reminders</source>
        <translation>两次提醒之间</translation>
    </message>
    <message id="alerting.mutedDuring">
        <source>Muted during</source>
        <translation>屏蔽时间</translation>
    </message>
    <message id="alerting.activeDuring">
        <source>Active only during</source>
        <translation>生效时间</translation>
    </message>
    <message id="alerting.rootPolicy">
        <source>Default policy</source>
        <translation>默认策略</translation>
    </message>
    <message id="alerting.policyNumbered">
        <source>Policy %1</source>
        <translation>策略 %1</translation>
    </message>
    <message id="alerting.ownSettings">
        <source>The rule’s own settings</source>
        <translation>规则自身的设置</translation>
    </message>
    <message id="alerting.inhibitions">
        <source>Inhibit rules</source>
        <translation>抑制规则</translation>
    </message>
    <message id="alerting.newInhibition">
        <source>New inhibit rule</source>
        <translation>新建抑制规则</translation>
    </message>
    <message id="alerting.noInhibitions">
        <source>An inhibit rule holds back some alerts while another one fires.</source>
        <translation>抑制规则可在某条告警触发期间抑制其他一些告警。</translation>
    </message>
    <message id="alerting.whileFiring">
        <source>While this fires</source>
        <translation>当此告警触发时</translation>
    </message>
    <message id="alerting.holdBack">
        <source>Hold back</source>
        <translation>抑制这些告警</translation>
    </message>
    <message id="alerting.equalIn">
        <source>If equal in</source>
        <translation>须相同的标签</translation>
    </message>
    <message id="alerting.sourceMissing">
        <source>Name a label of the alert that holds back the others.</source>
        <translation>请指定起抑制作用的告警的一个标签。</translation>
    </message>
    <message id="alerting.inhibition">
        <source>Inhibit rule</source>
        <translation>抑制规则</translation>
    </message>
    <message id="alerting.integrations">
        <source>Integrations</source>
        <translation>集成</translation>
    </message>
    <message id="alerting.addIntegration">
        <source>Add integration</source>
        <translation>添加集成</translation>
    </message>
    <message id="alerting.type">
        <source>Type</source>
        <translation>类型</translation>
    </message>
    <message id="alerting.sendTest">
        <source>Send a test</source>
        <translation>发送测试消息</translation>
    </message>
    <message id="alerting.testAccepted">
        <source>The test was accepted</source>
        <translation>测试消息已被接收</translation>
    </message>
    <message id="alerting.deliveryAndFallback">
        <source>Delivery and fallback</source>
        <translation>投递与备用</translation>
    </message>
    <message id="alerting.tellResolved">
        <source>Tell when alerts resolve</source>
        <translation>告警恢复时通知</translation>
    </message>
    <message id="alerting.atLeastOnce">
        <source>Send again when nobody knows whether it arrived</source>
        <translation>无法确定是否送达时重新发送</translation>
    </message>
    <message id="alerting.mayRepeat">
        <source>%1 cannot recognise a second copy, and would show both.</source>
        <translation>%1 无法识别重复的消息，两条都会显示。</translation>
    </message>
    <message id="alerting.fallbackAfter">
        <source>Fall back after</source>
        <translation>启用备用前等待</translation>
    </message>
    <message id="alerting.fallbackHelp">
        <source>Such as 5m. The fallback is told only of what this one has not accepted by then.</source>
        <translation>例如 5m。只有届时仍未被此集成接收的消息才会发给备用。</translation>
    </message>
    <message id="alerting.fallbackTo">
        <source>Fall back to</source>
        <translation>备用目标</translation>
    </message>
    <message id="alerting.nextIntegration">
        <source>The next integration</source>
        <translation>下一个集成</translation>
    </message>
    <message id="alerting.secretStored">
        <source>Stored, and not shown</source>
        <translation>已保存，不予显示</translation>
    </message>
    <message id="alerting.clearSecret">
        <source>Clear</source>
        <translation>清除</translation>
    </message>
    <message id="alerting.policiesAbout">
        <source>An alert follows the first policy that fits it, as deep as it can.</source>
        <translation>告警会进入第一条匹配的策略，并逐级匹配到最深一层。</translation>
    </message>
    <message id="alerting.whoTakes">
        <source>Who takes this alert?</source>
        <translation>谁会收到这条告警？</translation>
    </message>
    <message id="alerting.itsLabels">
        <source>Its labels</source>
        <translation>告警的标签</translation>
    </message>
    <message id="alerting.moveUp">
        <source>Move up</source>
        <translation>上移</translation>
    </message>
    <message id="alerting.moveDown">
        <source>Move down</source>
        <translation>下移</translation>
    </message>
    <message id="alerting.addPolicy">
        <source>Add policy</source>
        <translation>添加策略</translation>
    </message>
    <message id="alerting.apply">
        <source>Apply</source>
        <translation>应用</translation>
    </message>
    <message id="alerting.asAbove">
        <source>As above: %1</source>
        <translation>同上级：%1</translation>
    </message>
    <message id="alerting.continue">
        <source>Continue with the policies after this one</source>
        <translation>继续匹配后续策略</translation>
    </message>
    <message id="alerting.allAlerts">
        <source>All alerts</source>
        <translation>所有告警</translation>
    </message>
    <message id="alerting.continues">
        <source>Continues</source>
        <translation>继续匹配</translation>
    </message>
    <message id="alerting.takesIt">
        <source>Takes this alert</source>
        <translation>接收此告警</translation>
    </message>
    <message id="alerting.templatesAbout">
        <source>A contact point uses what is defined here as {{ template &quot;name&quot; . }}.</source>
        <translation>联络点可通过 {{ template &quot;name&quot; . }} 使用这里定义的内容。</translation>
    </message>
    <message id="alerting.newTemplate">
        <source>New template</source>
        <translation>新建模板</translation>
    </message>
    <message id="alerting.noTemplates">
        <source>No templates</source>
        <translation>没有模板</translation>
    </message>
    <message id="alerting.noTemplatesDo">
        <source>Messages have the built-in text.</source>
        <translation>消息使用内置文本。</translation>
    </message>
    <message id="alerting.template">
        <source>Template</source>
        <translation>模板</translation>
    </message>
    <message id="alerting.templatePreview">
        <source>Preview, with an example alert</source>
        <translation>预览（使用示例告警）</translation>
    </message>
    <message id="alerting.always">
        <source>Always</source>
        <translation>始终</translation>
    </message>
    <message id="alerting.timings">
        <source>Timings</source>
        <translation>时间表</translation>
    </message>
    <message id="alerting.newTiming">
        <source>New timing</source>
        <translation>新建时间表</translation>
    </message>
    <message id="alerting.noTimings">
        <source>A timing names times, such as weekends, during which a policy is muted or active.</source>
        <translation>时间表用于指定策略被屏蔽或生效的时间，例如周末。</translation>
    </message>
    <message id="alerting.when">
        <source>When</source>
        <translation>时间</translation>
    </message>
    <message id="alerting.periods">
        <source>During any of these; an empty field fits always</source>
        <translation>在以下任一时段内；字段留空表示不限</translation>
    </message>
    <message id="alerting.addPeriod">
        <source>Add period</source>
        <translation>添加时段</translation>
    </message>
    <message id="alerting.times">
        <source>Times of day</source>
        <translation>每日时间</translation>
    </message>
    <message id="alerting.timesExpected">
        <source>Expected times like 09:00-17:00</source>
        <translation>应为时间段，例如 09:00-17:00</translation>
    </message>
    <message id="alerting.weekdays">
        <source>Weekdays</source>
        <translation>星期</translation>
    </message>
    <message id="alerting.zone">
        <source>Time zone</source>
        <translation>时区</translation>
    </message>
    <message id="alerting.days">
        <source>Days of the month</source>
        <translation>每月日期</translation>
    </message>
    <message id="alerting.months">
        <source>Months</source>
        <translation>月份</translation>
    </message>
    <message id="alerting.years">
        <source>Years</source>
        <translation>年份</translation>
    </message>
    <message id="alerting.purgeEffect">
        <source>The rule and its versions cannot be brought back.</source>
        <translation>此规则及其各版本将无法找回。</translation>
    </message>
    <message id="alerting.deleted">
        <source>Deleted</source>
        <translation>已删除</translation>
    </message>
    <message id="alerting.binAbout">
        <source>Deleted rules are kept for 30 days.</source>
        <translation>删除的规则会保留 30 天。</translation>
    </message>
    <message id="alerting.binEmpty">
        <source>The bin is empty.</source>
        <translation>回收站是空的。</translation>
    </message>
    <message id="alerting.restore">
        <source>Restore</source>
        <translation>还原</translation>
    </message>
    <message id="alerting.purge">
        <source>Delete for good</source>
        <translation>永久删除</translation>
    </message>
    <message id="alerting.restoreTitle">
        <source>Restore “%1”</source>
        <translation>还原“%1”</translation>
    </message>
    <message id="alerting.whereItWas">
        <source>Where it was</source>
        <translation>原位置</translation>
    </message>
    <message id="alerting.rulesChanged" numerus="yes">
        <source>%n rules were changed</source>
        <translation>
            <numerusform>已更改 %n 条规则</numerusform>
        </translation>
        <extra-one>%n rule was changed</extra-one>
        <extra-other>%n rules were changed</extra-other>
    </message>
    <message id="alerting.rulesChosen" numerus="yes">
        <source>%n rules selected</source>
        <translation>
            <numerusform>已选 %n 条规则</numerusform>
        </translation>
        <extra-one>%n rule selected</extra-one>
        <extra-other>%n rules selected</extra-other>
    </message>
    <message id="alerting.selectAll">
        <source>Select all %1</source>
        <translation>选择全部 %1 条</translation>
    </message>
    <message id="alerting.pause">
        <source>Pause</source>
        <translation>暂停</translation>
    </message>
    <message id="alerting.resume">
        <source>Resume</source>
        <translation>继续</translation>
    </message>
    <message id="alerting.editMany">
        <source>Edit…</source>
        <translation>编辑…</translation>
    </message>
    <message id="alerting.selectNone">
        <source>Select none</source>
        <translation>取消选择</translation>
    </message>
    <message id="alerting.editRules" numerus="yes">
        <source>Edit %n rules</source>
        <translation>
            <numerusform>编辑 %n 条规则</numerusform>
        </translation>
        <extra-one>Edit %n rule</extra-one>
        <extra-other>Edit %n rules</extra-other>
    </message>
    <message id="alerting.setLabels">
        <source>Set labels</source>
        <translation>设置标签</translation>
    </message>
    <message id="alerting.removeLabels">
        <source>Remove labels</source>
        <translation>移除标签</translation>
    </message>
    <message id="alerting.replaceSource">
        <source>Replace the data source</source>
        <translation>替换数据源</translation>
    </message>
    <message id="alerting.any">
        <source>Any</source>
        <translation>任意</translation>
    </message>
    <message id="alerting.replaceWith">
        <source>With</source>
        <translation>替换为</translation>
    </message>
    <message id="alerting.unchanged">
        <source>Leave as it is</source>
        <translation>保持不变</translation>
    </message>
    <message id="alerting.byPolicies">
        <source>As the policies say</source>
        <translation>按策略决定</translation>
    </message>
    <message id="alerting.wouldChange" numerus="yes">
        <source>This changes %n rules.</source>
        <translation>
            <numerusform>这将更改 %n 条规则。</numerusform>
        </translation>
        <extra-one>This changes %n rule.</extra-one>
        <extra-other>This changes %n rules.</extra-other>
    </message>
    <message id="alerting.queryAndCondition">
        <source>Query and condition</source>
        <translation>查询和条件</translation>
    </message>
    <message id="alerting.keepsFiring">
        <source>Keeps firing for</source>
        <translation>保持触发时长</translation>
    </message>
    <message id="alerting.metric">
        <source>Metric</source>
        <translation>指标</translation>
    </message>
    <message id="alerting.openPanel">
        <source>Open the panel</source>
        <translation>打开面板</translation>
    </message>
    <message id="alerting.summary">
        <source>Summary</source>
        <translation>摘要</translation>
    </message>
    <message id="alerting.description">
        <source>Description</source>
        <translation>描述</translation>
    </message>
    <message id="alerting.bin">
        <source>Bin</source>
        <translation>回收站</translation>
    </message>
    <message id="alerting.newRule">
        <source>New rule</source>
        <translation>新建规则</translation>
    </message>
    <message id="alerting.rulesAbout">
        <source>A rule watches a query, and somebody is told when its condition holds.</source>
        <translation>规则监控一个查询，并在满足条件时通知相关人员。</translation>
    </message>
    <message id="alerting.folder">
        <source>Folder</source>
        <translation>文件夹</translation>
    </message>
    <message id="alerting.dashboard">
        <source>Dashboard</source>
        <translation>仪表板</translation>
    </message>
    <message id="alerting.contactPoint">
        <source>Contact point</source>
        <translation>联络点</translation>
    </message>
    <message id="alerting.noMorePages">
        <source>There are no more rules this way.</source>
        <translation>此方向没有更多规则了。</translation>
    </message>
    <message id="alerting.pageOf">
        <source>%1 to %2 of %3</source>
        <translation>第 %1–%2 条，共 %3 条</translation>
    </message>
    <message id="alerting.previous">
        <source>Previous</source>
        <translation>上一页</translation>
    </message>
    <message id="alerting.next">
        <source>Next</source>
        <translation>下一页</translation>
    </message>
    <message id="alerting.every">
        <source>Every</source>
        <translation>间隔</translation>
    </message>
    <message id="alerting.duplicate">
        <source>Duplicate</source>
        <translation>创建副本</translation>
    </message>
    <message id="alerting.deleteRuleEffect">
        <source>Its alerts resolve. It stays in the bin for 30 days.</source>
        <translation>其告警将变为已恢复。规则会在回收站中保留 30 天。</translation>
    </message>
    <message id="alerting.inBin">
        <source>The rule is in the bin</source>
        <translation>规则已移入回收站</translation>
    </message>
    <message id="alerting.saved">
        <source>Saved</source>
        <translation>已保存</translation>
    </message>
    <message id="alerting.edit">
        <source>Edit</source>
        <translation>编辑</translation>
    </message>
    <message id="alerting.history">
        <source>History</source>
        <translation>历史记录</translation>
    </message>
    <message id="alerting.transitions" numerus="yes">
        <source>%n changes of state</source>
        <translation>
            <numerusform>%n 次状态变化</numerusform>
        </translation>
        <extra-one>%n change of state</extra-one>
        <extra-other>%n changes of state</extra-other>
    </message>
    <message id="alerting.newestTransitions">
        <source>The newest %1 changes of state</source>
        <translation>最近 %1 次状态变化</translation>
    </message>
    <message id="alerting.noTransitions">
        <source>Nothing changed in this time.</source>
        <translation>这段时间内没有变化。</translation>
    </message>
    <message id="alerting.explain">
        <source>Explain</source>
        <translation>查看原因</translation>
    </message>
    <message id="alerting.restoreVersion">
        <source>Restore version %1?</source>
        <translation>还原到版本 %1？</translation>
    </message>
    <message id="alerting.restoreEffect">
        <source>It is saved as a new version and holds on all nodes at once.</source>
        <translation>它将保存为新版本，并立即在所有节点上生效。</translation>
    </message>
    <message id="alerting.versions">
        <source>Versions</source>
        <translation>版本</translation>
    </message>
    <message id="alerting.noVersions">
        <source>No earlier version is kept.</source>
        <translation>没有保留更早的版本。</translation>
    </message>
    <message id="alerting.version">
        <source>Version</source>
        <translation>版本</translation>
    </message>
    <message id="alerting.changes">
        <source>Changes</source>
        <translation>更改</translation>
    </message>
    <message id="alerting.current">
        <source>Current</source>
        <translation>当前</translation>
    </message>
    <message id="alerting.otherLength">
        <source>Another length</source>
        <translation>其他时长</translation>
    </message>
    <message id="alerting.length">
        <source>Length</source>
        <translation>时长</translation>
    </message>
    <message id="alerting.taken">
        <source>What was taken over</source>
        <translation>已导入的内容</translation>
    </message>
    <message id="alerting.importMore">
        <source>Import more</source>
        <translation>继续导入</translation>
    </message>
    <message id="alerting.fromFiles">
        <source>From files</source>
        <translation>从文件导入</translation>
    </message>
    <message id="alerting.importAbout">
        <source>What is imported runs and sends at once. A trial compares first, and sends nothing.</source>
        <translation>导入的内容会立即运行并发送消息。试运行则先做比对，不发送任何消息。</translation>
    </message>
    <message id="alerting.fromDashboards">
        <source>From dashboards</source>
        <translation>从仪表板导入</translation>
    </message>
    <message id="alerting.legacyAbout">
        <source>Alerts within the panels of dashboards run as they are. As rules of their own they are edited here, and no longer follow their panels.</source>
        <translation>仪表板面板中的告警会照常运行。转为独立规则后可在这里编辑，且不再随面板变化。</translation>
    </message>
    <message id="alerting.legacyImport">
        <source>Make them rules</source>
        <translation>转为规则</translation>
    </message>
    <message id="alerting.rulesMade" numerus="yes">
        <source>%n rules were made</source>
        <translation>
            <numerusform>已创建 %n 条规则</numerusform>
        </translation>
        <extra-one>%n rule was made</extra-one>
        <extra-other>%n rules were made</extra-other>
    </message>
    <message id="alerting.recordingRules">
        <source>Recording rules</source>
        <translation>记录规则</translation>
    </message>
    <message id="alerting.noteCount" numerus="yes">
        <source>%n notes</source>
        <translation>
            <numerusform>%n 条说明</numerusform>
        </translation>
        <extra-one>%n note</extra-one>
        <extra-other>%n notes</extra-other>
    </message>
    <message id="alerting.whole">
        <source>Complete</source>
        <translation>完整</translation>
    </message>
    <message id="alerting.trialTitle">
        <source>Try it beside your old system</source>
        <translation>与旧系统并行试运行</translation>
    </message>
    <message id="alerting.trialAbout">
        <source>It gets the same alerts, sends nothing, and compares what it would have sent with what the old system did send.</source>
        <translation>试运行接收同样的告警但不发送消息，并将本应发送的消息与旧系统实际发送的消息比对。</translation>
    </message>
    <message id="alerting.startTrial">
        <source>Start the trial</source>
        <translation>开始试运行</translation>
    </message>
    <message id="alerting.compared">
        <source>Messages since %1</source>
        <translation>%1 以来的消息</translation>
    </message>
    <message id="alerting.paired">
        <source>The same in both</source>
        <translation>两边一致</translation>
    </message>
    <message id="alerting.awaited">
        <source>Waiting for their twin</source>
        <translation>等待对应消息</translation>
    </message>
    <message id="alerting.onlyOurs">
        <source>Only here</source>
        <translation>仅本系统有</translation>
    </message>
    <message id="alerting.onlyTheirs">
        <source>Only in the old system</source>
        <translation>仅旧系统有</translation>
    </message>
    <message id="alerting.endRealEffect">
        <source>What it brought stays and goes on sending. The comparison is deleted.</source>
        <translation>导入的内容会保留并继续发送消息。比对结果将被删除。</translation>
    </message>
    <message id="alerting.endTrialEffect">
        <source>What it brought is removed, and the comparison with it.</source>
        <translation>导入的内容及比对结果都将被移除。</translation>
    </message>
    <message id="alerting.endTrial">
        <source>End the trial</source>
        <translation>结束试运行</translation>
    </message>
    <message id="alerting.revert">
        <source>Take it back</source>
        <translation>退回试运行</translation>
    </message>
    <message id="alerting.promote">
        <source>Make it real</source>
        <translation>正式启用</translation>
    </message>
    <message id="alerting.realWord">
        <source>It is real.</source>
        <translation>已正式启用。</translation>
    </message>
    <message id="alerting.runningWord">
        <source>The trial runs.</source>
        <translation>正在试运行。</translation>
    </message>
    <message id="alerting.real">
        <source>Messages are sent from here.</source>
        <translation>消息由本系统发送。</translation>
    </message>
    <message id="alerting.running">
        <source>Messages are decided and withheld.</source>
        <translation>消息照常生成，但不会发出。</translation>
    </message>
    <message id="alerting.wiring">
        <source>Add this to the old system</source>
        <translation>将以下内容添加到旧系统</translation>
    </message>
    <message id="alerting.wiringAbout">
        <source>Copy it now: the token in it is shown only once.</source>
        <translation>请立即复制：其中的令牌仅显示一次。</translation>
    </message>
    <message id="alerting.copy">
        <source>Copy</source>
        <translation>复制</translation>
    </message>
    <message id="alerting.copied">
        <source>Copied</source>
        <translation>已复制</translation>
    </message>
    <message id="alerting.noDifference">
        <source>None so far.</source>
        <translation>目前没有。</translation>
    </message>
    <message id="alerting.unreadable">
        <source>%1 cannot be read.</source>
        <translation>无法读取 %1。</translation>
    </message>
    <message id="alerting.files">
        <source>Files</source>
        <translation>文件</translation>
    </message>
    <message id="alerting.filesHelp">
        <source>Prometheus rule files, alertmanager.yml with its templates, or an exported configuration</source>
        <translation>Prometheus 规则文件、alertmanager.yml 及其模板，或导出的配置</translation>
    </message>
    <message id="alerting.pasted">
        <source>Or the text of one</source>
        <translation>或粘贴文件内容</translation>
    </message>
    <message id="alerting.filesMissing">
        <source>Choose a file first.</source>
        <translation>请先选择文件。</translation>
    </message>
    <message id="alerting.wouldTake">
        <source>What would be taken over</source>
        <translation>将导入的内容</translation>
    </message>
    <message id="alerting.reportLater">
        <source>Files are checked as you add them. Nothing changes by that.</source>
        <translation>添加文件后会立即检查，检查不会更改任何内容。</translation>
    </message>
    <message id="alerting.undeliveredWord">
        <source>Not everybody was told.</source>
        <translation>部分通知未送达。</translation>
    </message>
    <message id="alerting.undelivered">
        <source>Messages to %1 need a look.</source>
        <translation>发给 %1 的消息需要检查。</translation>
    </message>
    <message id="alerting.whoWasTold">
        <source>Who was told, and why</source>
        <translation>通知了谁及原因</translation>
    </message>
    <message id="alerting.allMessages">
        <source>All its notifications</source>
        <translation>它的所有通知</translation>
    </message>
    <message id="alerting.nothingFired">
        <source>No alert is pending or firing at this moment.</source>
        <translation>此刻没有待触发或告警中的告警。</translation>
    </message>
    <message id="alerting.acknowledge">
        <source>Acknowledge</source>
        <translation>认领</translation>
    </message>
    <message id="alerting.told">
        <source>Told</source>
        <translation>已通知</translation>
    </message>
    <message id="alerting.notTold">
        <source>Not told</source>
        <translation>未通知</translation>
    </message>
    <message id="alerting.acknowledgeTitle">
        <source>Acknowledge the alert</source>
        <translation>认领告警</translation>
    </message>
    <message id="alerting.acknowledgeAbout">
        <source>Nobody is told again until it resolves or gets worse.</source>
        <translation>在告警恢复或恶化之前，不再通知任何人。</translation>
    </message>
    <message id="alerting.worseBy">
        <source>Ends when worse by (%)</source>
        <translation>恶化多少后结束（%）</translation>
    </message>
    <message id="alerting.idleFor">
        <source>Ends when gone for (min)</source>
        <translation>消失多久后结束（分钟）</translation>
    </message>
    <message id="alerting.recording">
        <source>Recording</source>
        <translation>记录中</translation>
    </message>
    <message id="alerting.withheld">
        <source>Withheld</source>
        <translation>未发出</translation>
    </message>
    <message id="alerting.noAlertFits">
        <source>No alert fits the filter</source>
        <translation>没有符合筛选条件的告警</translation>
    </message>
    <message id="alerting.andMore" numerus="yes">
        <source>and %n more</source>
        <translation>
            <numerusform>及另外 %n 项</numerusform>
        </translation>
        <extra-one>and %n more</extra-one>
        <extra-other>and %n more</extra-other>
    </message>
    <message id="apidocs.title">
        <source>HTTP API</source>
        <translation>HTTP API</translation>
    </message>
    <message id="apidocs.download">
        <source>Download OpenAPI</source>
        <translation>下载 OpenAPI</translation>
    </message>
    <message id="apidocs.credentials">
        <source>Programs send the token of a service account in the header Authorization: Bearer TOKEN.</source>
        <translation>程序通过请求头 Authorization: Bearer TOKEN 发送服务账号的令牌。</translation>
    </message>
    <message id="apidocs.search">
        <source>Find a route</source>
        <translation>查找路由</translation>
    </message>
    <message id="apidocs.none">
        <source>No route has these words.</source>
        <translation>没有包含这些词的路由。</translation>
    </message>
    <message id="apidocs.who">
        <source>Who may ask</source>
        <translation>谁可以调用</translation>
    </message>
    <message id="apidocs.query">
        <source>Query parameters</source>
        <translation>查询参数</translation>
    </message>
    <message id="apidocs.body">
        <source>Request body</source>
        <translation>请求体</translation>
    </message>
    <message id="apidocs.answer">
        <source>Answer %1</source>
        <extracomment>%1: an HTTP status</extracomment>
        <translation>响应 %1</translation>
    </message>
    <message id="apidocs.otherwise">
        <source>Other answers</source>
        <translation>其他响应</translation>
    </message>
    <message id="apidocs.noBody">
        <source>No body</source>
        <translation>无正文</translation>
    </message>
    <message id="cluster.here">
        <source>You are here</source>
        <translation>当前所在</translation>
    </message>
    <message id="cluster.notPermitted">
        <source>The cluster page is for server administrators.</source>
        <translation>集群页面仅限服务器管理员访问。</translation>
    </message>
    <message id="cluster.pause">
        <source>Pause</source>
        <translation>暂停</translation>
    </message>
    <message id="cluster.resumeLive">
        <source>Go on</source>
        <translation>继续</translation>
    </message>
    <message id="cluster.liveAge">
        <source>live, %1 s old</source>
        <extracomment>%1: seconds since the page heard of the cluster</extracomment>
        <translation>实时，%1 秒前更新</translation>
    </message>
    <message id="cluster.pausedAge">
        <source>paused, %1 s old</source>
        <translation>已暂停，%1 秒前更新</translation>
    </message>
    <message id="cluster.oldWord">
        <source>Old data.</source>
        <extracomment>first word of a banner</extracomment>
        <translation>数据已过时。</translation>
    </message>
    <message id="cluster.old">
        <source>%1. What stands below is from before; the page asks again by itself.</source>
        <extracomment>%1: why, such as &quot;No node answers&quot;</extracomment>
        <translation>%1。下方是之前的数据；页面会自动重试。</translation>
    </message>
    <message id="cluster.healthUp">
        <source>Up.</source>
        <extracomment>first word of the banner about the cluster&apos;s health</extracomment>
        <translation>正常。</translation>
    </message>
    <message id="cluster.healthDegraded">
        <source>Degraded.</source>
        <translation>已降级。</translation>
    </message>
    <message id="cluster.healthDown">
        <source>Down.</source>
        <translation>不可用。</translation>
    </message>
    <message id="cluster.topology">
        <source>Nodes and their database</source>
        <translation>节点及其数据库</translation>
    </message>
    <message id="cluster.latency">
        <source>answers %2 in %1 ms</source>
        <extracomment>%1: milliseconds, %2: name of the node that asked</extracomment>
        <translation>响应 %2 用时 %1 ms</translation>
    </message>
    <message id="cluster.databaseSince">
        <source>without a break for %1</source>
        <extracomment>how long the database has answered without a break; %1: a length of time</extracomment>
        <translation>已连续可用 %1</translation>
    </message>
    <message id="cluster.leases" numerus="yes">
        <source>%n leases held</source>
        <translation>
            <numerusform>持有 %n 个租约</numerusform>
        </translation>
        <extra-one>%n lease held</extra-one>
        <extra-other>%n leases held</extra-other>
    </message>
    <message id="cluster.upGone">
        <source>%1 up, %2 gone</source>
        <extracomment>%1, %2: numbers of nodes</extracomment>
        <translation>%1 个在线，%2 个失联</translation>
    </message>
    <message id="cluster.findings">
        <source>Findings</source>
        <translation>诊断结果</translation>
    </message>
    <message id="cluster.noFindings">
        <source>Nothing is wrong with the set-up of the cluster.</source>
        <translation>集群配置没有问题。</translation>
    </message>
    <message id="cluster.severe">
        <source>Severe: </source>
        <extracomment>spoken before a finding</extracomment>
        <translation>严重：</translation>
    </message>
    <message id="cluster.mild">
        <source>Mild: </source>
        <extracomment>spoken before a finding</extracomment>
        <translation>轻微：</translation>
    </message>
    <message id="cluster.sinceFor">
        <source>for %1</source>
        <extracomment>%1: a length of time</extracomment>
        <translation>已持续 %1</translation>
    </message>
    <message id="cluster.jobs">
        <source>Jobs</source>
        <translation>任务</translation>
    </message>
    <message id="cluster.noJobs">
        <source>No job has been registered yet.</source>
        <translation>尚未注册任何任务。</translation>
    </message>
    <message id="cluster.events">
        <source>Events</source>
        <translation>事件</translation>
    </message>
    <message id="cluster.allEvents">
        <source>All</source>
        <translation>全部</translation>
    </message>
    <message id="cluster.fewEvents">
        <source>Fewer</source>
        <translation>收起</translation>
    </message>
    <message id="cluster.noEvents">
        <source>Nothing has happened yet.</source>
        <translation>尚无事件。</translation>
    </message>
    <message id="cluster.history">
        <source>History</source>
        <translation>历史记录</translation>
    </message>
    <message id="cluster.lastHour">
        <source>1 hour</source>
        <translation>1 小时</translation>
    </message>
    <message id="cluster.lastSixHours">
        <source>6 hours</source>
        <translation>6 小时</translation>
    </message>
    <message id="cluster.lastDay">
        <source>24 hours</source>
        <translation>24 小时</translation>
    </message>
    <message id="cluster.latencyP95">
        <source>Latency, p95</source>
        <translation>延迟（p95）</translation>
    </message>
    <message id="cluster.memory">
        <source>Memory</source>
        <translation>内存</translation>
    </message>
    <message id="node.node">
        <source>Node</source>
        <translation>节点</translation>
    </message>
    <message id="node.state">
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message id="node.ready">
        <source>Ready</source>
        <translation>就绪</translation>
    </message>
    <message id="node.starting">
        <source>Starting</source>
        <translation>启动中</translation>
    </message>
    <message id="node.draining">
        <source>Draining</source>
        <translation>排空中</translation>
    </message>
    <message id="node.gone">
        <source>Gone</source>
        <translation>失联</translation>
    </message>
    <message id="node.heartbeat">
        <source>heartbeat %1 ago</source>
        <extracomment>%1: a length of time</extracomment>
        <translation>上次心跳在 %1 前</translation>
    </message>
    <message id="node.heartbeatShort">
        <source>Heartbeat</source>
        <extracomment>column: how long ago the last heartbeat was</extracomment>
        <translation>心跳</translation>
    </message>
    <message id="node.silentFor">
        <source>no heartbeat for %1</source>
        <extracomment>%1: a length of time</extracomment>
        <translation>已有 %1 无心跳</translation>
    </message>
    <message id="node.lastHeard">
        <source>Last heard of %1.</source>
        <extracomment>%1: a moment</extracomment>
        <translation>最后一次联系：%1。</translation>
    </message>
    <message id="node.waitsFor">
        <source>Not ready: %1</source>
        <extracomment>%1: why a node does not serve, in the server&apos;s words</extracomment>
        <translation>未就绪：%1</translation>
    </message>
    <message id="node.requests">
        <source>Requests</source>
        <translation>请求</translation>
    </message>
    <message id="node.requestsPerSecond">
        <source>Requests/s</source>
        <translation>请求数/秒</translation>
    </message>
    <message id="node.cpu">
        <source>CPU</source>
        <translation>CPU</translation>
    </message>
    <message id="node.cpuPercent">
        <source>CPU, %</source>
        <translation>CPU（%）</translation>
    </message>
    <message id="node.memory">
        <source>Memory, MB</source>
        <translation>内存（MB）</translation>
    </message>
    <message id="node.sessions">
        <source>Sessions</source>
        <translation>会话</translation>
    </message>
    <message id="node.leases">
        <source>Leases</source>
        <translation>租约</translation>
    </message>
    <message id="node.clock">
        <source>Clock, ms</source>
        <extracomment>how far a node&apos;s clock is from the database&apos;s</extracomment>
        <translation>时钟偏差（ms）</translation>
    </message>
    <message id="node.upFor">
        <source>Up for</source>
        <extracomment>how long the node has been running</extracomment>
        <translation>运行时长</translation>
    </message>
    <message id="node.acts">
        <source>Actions</source>
        <translation>操作</translation>
    </message>
    <message id="node.actsOf">
        <source>Actions for %1</source>
        <translation>%1 的操作</translation>
    </message>
    <message id="node.settings">
        <source>Configuration</source>
        <translation>配置</translation>
    </message>
    <message id="node.drainAsk">
        <source>Drain…</source>
        <translation>排空…</translation>
    </message>
    <message id="node.drainTitle">
        <source>Drain %1</source>
        <translation>排空 %1</translation>
    </message>
    <message id="node.drainEffect">
        <source>It finishes what it does, gives its leases to other nodes and takes no new requests. It keeps running until it is resumed or stopped.</source>
        <translation>节点会完成手头的工作，把租约移交给其他节点，并且不再接受新请求。它会保持运行，直到恢复服务或被停止。</translation>
    </message>
    <message id="node.drainLast">
        <source>It is the last node that serves: nobody can use the cluster until a node is resumed or started.</source>
        <translation>这是最后一个提供服务的节点：在有节点恢复服务或启动之前，任何人都无法使用集群。</translation>
    </message>
    <message id="node.drain">
        <source>Drain</source>
        <translation>排空</translation>
    </message>
    <message id="node.drainAsked">
        <source>%1 has been asked to drain</source>
        <translation>已要求 %1 排空</translation>
    </message>
    <message id="node.resumeAsk">
        <source>Resume…</source>
        <translation>恢复服务…</translation>
    </message>
    <message id="node.resumeTitle">
        <source>Resume %1</source>
        <translation>让 %1 恢复服务</translation>
    </message>
    <message id="node.resumeEffect">
        <source>It takes requests and leases again.</source>
        <translation>节点将重新接受请求和租约。</translation>
    </message>
    <message id="node.resume">
        <source>Resume</source>
        <translation>恢复服务</translation>
    </message>
    <message id="node.resumeAsked">
        <source>%1 has been asked to resume</source>
        <translation>已要求 %1 恢复服务</translation>
    </message>
    <message id="setting.of">
        <source>Configuration of %1</source>
        <translation>%1 的配置</translation>
    </message>
    <message id="setting.key">
        <source>Setting</source>
        <translation>设置项</translation>
    </message>
    <message id="setting.value">
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message id="setting.origin">
        <source>Origin</source>
        <extracomment>where a value comes from: a file, the environment, the default</extracomment>
        <translation>来源</translation>
    </message>
    <message id="setting.others">
        <source>Other nodes</source>
        <translation>其他节点</translation>
    </message>
    <message id="setting.differs">
        <source>Differs</source>
        <translation>不一致</translation>
    </message>
    <message id="setting.same">
        <source>the same</source>
        <translation>一致</translation>
    </message>
    <message id="setting.search">
        <source>Search settings</source>
        <translation>搜索设置项</translation>
    </message>
    <message id="setting.onlyDiffering">
        <source>Only what differs from other nodes</source>
        <translation>仅显示与其他节点不一致的项</translation>
    </message>
    <message id="setting.allSame">
        <source>Every node has the same settings</source>
        <translation>所有节点的设置都一致</translation>
    </message>
    <message id="job.job">
        <source>Job</source>
        <translation>任务</translation>
    </message>
    <message id="job.running">
        <source>Running</source>
        <translation>运行中</translation>
    </message>
    <message id="job.never">
        <source>Never ran</source>
        <translation>从未运行</translation>
    </message>
    <message id="job.done">
        <source>Done</source>
        <translation>已完成</translation>
    </message>
    <message id="job.failed">
        <source>Failed</source>
        <translation>失败</translation>
    </message>
    <message id="job.runningOn">
        <source>for %1 on %2</source>
        <extracomment>%1: a length of time, %2: a node</extracomment>
        <translation>已在 %2 上运行 %1</translation>
    </message>
    <message id="job.last">
        <source>%1 ago on %2, took %3</source>
        <extracomment>%1: a length of time, %2: a node, %3: a length of time</extracomment>
        <translation>%1 前在 %2 上运行，用时 %3</translation>
    </message>
    <message id="job.due">
        <source>Next</source>
        <extracomment>column: when a job runs next</extracomment>
        <translation>下次运行</translation>
    </message>
    <message id="job.dueNow">
        <source>now</source>
        <translation>现在</translation>
    </message>
    <message id="job.dueIn">
        <source>in %1</source>
        <extracomment>%1: a length of time</extracomment>
        <translation>%1 后</translation>
    </message>
    <message id="job.run">
        <source>Run now</source>
        <translation>立即运行</translation>
    </message>
    <message id="job.runNamed">
        <source>Run now: %1</source>
        <extracomment>spoken name of the button; %1: a job</extracomment>
        <translation>立即运行：%1</translation>
    </message>
    <message id="job.asked">
        <source>%1 has been started</source>
        <translation>%1 已启动</translation>
    </message>
    <message id="job.runsAlready">
        <source>%1 is running already.</source>
        <translation>%1 已在运行。</translation>
    </message>
    <message id="dash.ready">
        <source>Dashboard ready, %1</source>
        <extracomment>%1: counts of panels and errors; spoken when the page can be used</extracomment>
        <translation>仪表板已就绪，%1</translation>
    </message>
    <message id="dash.panels" numerus="yes">
        <source>%n panels</source>
        <translation>
            <numerusform>%n 个面板</numerusform>
        </translation>
        <extra-one>%n panel</extra-one>
        <extra-other>%n panels</extra-other>
    </message>
    <message id="dash.errors" numerus="yes">
        <source>%n errors</source>
        <translation>
            <numerusform>%n 个错误</numerusform>
        </translation>
        <extra-one>%n error</extra-one>
        <extra-other>%n errors</extra-other>
    </message>
    <message id="dash.panelsErrors">
        <source>%1, %2</source>
        <extracomment>%1: count of panels, %2: count of errors</extracomment>
        <translation>%1，%2</translation>
    </message>
    <message id="dash.age">
        <source>Data %1 s old</source>
        <extracomment>%1: seconds</extracomment>
        <translation>%1 秒前的数据</translation>
    </message>
    <message id="dash.more">
        <source>More</source>
        <extracomment>name of the menu with further acts</extracomment>
        <translation>更多</translation>
    </message>
    <message id="dash.links">
        <source>Links of this dashboard</source>
        <translation>此仪表板的链接</translation>
    </message>
    <message id="dash.keys">
        <source>Keyboard shortcuts</source>
        <translation>快捷键</translation>
    </message>
    <message id="dash.kiosk">
        <source>Kiosk mode</source>
        <translation>大屏模式</translation>
    </message>
    <message id="dash.kioskFull">
        <source>Panels only</source>
        <translation>仅显示面板</translation>
    </message>
    <message id="dash.bottomBar">
        <source>Time and refresh</source>
        <extracomment>name of the bar at the foot of a phone&apos;s screen</extracomment>
        <translation>时间和刷新</translation>
    </message>
    <message id="dash.empty">
        <source>This dashboard has no panels</source>
        <translation>此仪表板没有面板</translation>
    </message>
    <message id="dash.emptyDo">
        <source>Panels that are added to it stand here.</source>
        <translation>添加的面板会显示在这里。</translation>
    </message>
    <message id="dash.noPanel">
        <source>This dashboard has no such panel</source>
        <translation>此仪表板中没有该面板</translation>
    </message>
    <message id="dash.toList">
        <source>All dashboards</source>
        <translation>所有仪表板</translation>
    </message>
    <message id="dash.asSaved">
        <source>Open it as it was saved</source>
        <extracomment>opens a dashboard without the range and the values that its address asked for</extracomment>
        <translation>按保存时的状态打开</translation>
    </message>
    <message id="row.untitled">
        <source>Row</source>
        <extracomment>a row of panels without a title</extracomment>
        <translation>行</translation>
    </message>
    <message id="row.panels" numerus="yes">
        <source>%n panels</source>
        <translation>
            <numerusform>%n 个面板</numerusform>
        </translation>
        <extra-one>%n panel</extra-one>
        <extra-other>%n panels</extra-other>
    </message>
    <message id="notice.error">
        <source>Error.</source>
        <extracomment>word before the sentence of a banner</extracomment>
        <translation>错误。</translation>
    </message>
    <message id="notice.warning">
        <source>Warning.</source>
        <extracomment>word before the sentence of a banner</extracomment>
        <translation>警告。</translation>
    </message>
    <message id="notice.info">
        <source>Note.</source>
        <extracomment>word before the sentence of a banner</extracomment>
        <translation>提示。</translation>
    </message>
    <message id="notice.old">
        <source>Old copy.</source>
        <extracomment>word before the sentence of a banner</extracomment>
        <translation>旧副本。</translation>
    </message>
    <message id="notice.oldSince">
        <source>The database does not answer. The dashboard is shown as it was at %1.</source>
        <extracomment>%1: date and time</extracomment>
        <translation>数据库无响应。仪表板显示的是 %1 时的版本。</translation>
    </message>
    <message id="notice.somebody">
        <source>somebody</source>
        <extracomment>who saved or deleted the dashboard, where no name is known</extracomment>
        <translation>其他人</translation>
    </message>
    <message id="notice.changedBy">
        <source>Changed by %1.</source>
        <extracomment>banner; %1: name of who saved the dashboard that is open</extracomment>
        <translation>已被 %1 更改。</translation>
    </message>
    <message id="notice.reload">
        <source>Reload</source>
        <extracomment>button in that banner: shows the dashboard as it is now</extracomment>
        <translation>重新加载</translation>
    </message>
    <message id="notice.deletedBy">
        <source>Deleted by %1.</source>
        <extracomment>banner; %1: name of who deleted the dashboard that is open</extracomment>
        <translation>已被 %1 删除。</translation>
    </message>
    <message id="notice.deleted">
        <source>The page keeps what it shows.</source>
        <translation>页面会保留当前显示的内容。</translation>
    </message>
    <message id="notice.more" numerus="yes">
        <source>%n more</source>
        <translation>
            <numerusform>还有 %n 条</numerusform>
        </translation>
        <extra-one>%n more</extra-one>
        <extra-other>%n more</extra-other>
    </message>
    <message id="panel.noData">
        <source>No data in this range</source>
        <translation>此范围内没有数据</translation>
    </message>
    <message id="panel.failed">
        <source>The data could not be fetched.</source>
        <translation>无法获取数据。</translation>
    </message>
    <message id="panel.failedTitle">
        <source>No data was fetched</source>
        <translation>未获取到数据</translation>
    </message>
    <message id="panel.queryFailed">
        <source>Query %1 was not answered</source>
        <extracomment>%1: letter of the query</extracomment>
        <translation>查询 %1 未返回结果</translation>
    </message>
    <message id="panel.unanswered">
        <source>The node gave no answer for this panel. Retry, or load the page again.</source>
        <translation>节点未返回此面板的结果。请重试或重新加载页面。</translation>
    </message>
    <message id="panel.retry">
        <source>Retry</source>
        <translation>重试</translation>
    </message>
    <message id="panel.details">
        <source>Details</source>
        <translation>详情</translation>
    </message>
    <message id="panel.old">
        <source>%1 s old</source>
        <extracomment>%1: seconds</extracomment>
        <translation>%1 秒前</translation>
    </message>
    <message id="list.none">
        <source>No dashboards found.</source>
        <extracomment>panel that lists dashboards</extracomment>
        <translation>未找到仪表板。</translation>
    </message>
    <message id="list.noAnnotations">
        <source>No annotations in this range</source>
        <extracomment>panel that lists annotations</extracomment>
        <translation>此范围内没有标注</translation>
    </message>
    <message id="panel.unsupported">
        <source>panels cannot be drawn here.</source>
        <extracomment>follows the name of a panel type</extracomment>
        <translation>面板无法在此绘制。</translation>
    </message>
    <message id="panel.notDrawn">
        <source>Not drawn</source>
        <translation>未绘制</translation>
    </message>
    <message id="menu.of">
        <source>Menu of %1</source>
        <extracomment>%1: title of a panel</extracomment>
        <translation>%1 的菜单</translation>
    </message>
    <message id="menu.view">
        <source>View</source>
        <translation>查看</translation>
    </message>
    <message id="menu.back">
        <source>Back to the dashboard</source>
        <translation>返回仪表板</translation>
    </message>
    <message id="menu.inspect">
        <source>Inspect data</source>
        <translation>检查数据</translation>
    </message>
    <message id="menu.asTable">
        <source>Show as table</source>
        <translation>以表格显示</translation>
    </message>
    <message id="menu.asDrawing">
        <source>Show as drawn</source>
        <extracomment>the panel as it is usually drawn</extracomment>
        <translation>以图形显示</translation>
    </message>
    <message id="menu.copyLink">
        <source>Copy link</source>
        <translation>复制链接</translation>
    </message>
    <message id="menu.csv">
        <source>Download CSV</source>
        <translation>下载 CSV</translation>
    </message>
    <message id="menu.picture">
        <source>Download PNG</source>
        <translation>下载 PNG</translation>
    </message>
    <message id="menu.noPicture">
        <source>This browser cannot make a picture of this panel.</source>
        <translation>此浏览器无法为该面板生成图片。</translation>
    </message>
    <message id="panelType.timeseries">
        <source>Time series</source>
        <translation>时间序列</translation>
    </message>
    <message id="panelType.stat">
        <source>Stat</source>
        <translation>统计值</translation>
    </message>
    <message id="panelType.gauge">
        <source>Gauge</source>
        <translation>仪表</translation>
    </message>
    <message id="panelType.bargauge">
        <source>Bar gauge</source>
        <translation>条形仪表</translation>
    </message>
    <message id="panelType.table">
        <source>Table</source>
        <translation>表格</translation>
    </message>
    <message id="panelType.text">
        <source>Text</source>
        <translation>文本</translation>
    </message>
    <message id="panelType.piechart">
        <source>Pie chart</source>
        <translation>饼图</translation>
    </message>
    <message id="panelType.barchart">
        <source>Bar chart</source>
        <translation>柱状图</translation>
    </message>
    <message id="panelType.histogram">
        <source>Histogram</source>
        <translation>直方图</translation>
    </message>
    <message id="panelType.heatmap">
        <source>Heatmap</source>
        <translation>热力图</translation>
    </message>
    <message id="panelType.stateTimeline">
        <source>State timeline</source>
        <translation>状态时间线</translation>
    </message>
    <message id="panelType.statusHistory">
        <source>Status history</source>
        <translation>状态历史</translation>
    </message>
    <message id="panelType.logs">
        <source>Logs</source>
        <translation>日志</translation>
    </message>
    <message id="panelType.nodeGraph">
        <source>Node graph</source>
        <translation>节点图</translation>
    </message>
    <message id="panelType.geomap">
        <source>Map</source>
        <translation>地图</translation>
    </message>
    <message id="panelType.canvas">
        <source>Canvas</source>
        <translation>画布</translation>
    </message>
    <message id="panelType.dashlist">
        <source>Dashboard list</source>
        <translation>仪表板列表</translation>
    </message>
    <message id="panelType.alertlist">
        <source>Alert list</source>
        <translation>告警列表</translation>
    </message>
    <message id="panelType.annolist">
        <source>Annotation list</source>
        <translation>标注列表</translation>
    </message>
    <message id="panelType.news">
        <source>News</source>
        <translation>新闻</translation>
    </message>
    <message id="panelType.trend">
        <source>Trend</source>
        <translation>趋势图</translation>
    </message>
    <message id="panelType.xychart">
        <source>XY chart</source>
        <translation>XY 图</translation>
    </message>
    <message id="panelType.candlestick">
        <source>Candlestick</source>
        <translation>K 线图</translation>
    </message>
    <message id="panelType.traces">
        <source>Traces</source>
        <translation>链路追踪</translation>
    </message>
    <message id="panelType.flamegraph">
        <source>Flame graph</source>
        <translation>火焰图</translation>
    </message>
    <message id="chart.role">
        <source>chart</source>
        <extracomment>spoken kind of a chart that has the focus</extracomment>
        <translation>图表</translation>
    </message>
    <message id="chart.spoken">
        <source>%1, %2: %3</source>
        <extracomment>%1: series, %2: time, %3: value; spoken as the cursor moves</extracomment>
        <translation>%1，%2：%3</translation>
    </message>
    <message id="chart.summary" numerus="yes">
        <source>%n series from %1 to %2.</source>
        <extracomment>%1 and %2: first and last moment of the chart</extracomment>
        <translation>
            <numerusform>%n 个序列，从 %1 到 %2。</numerusform>
        </translation>
        <extra-one>%n series from %1 to %2.</extra-one>
        <extra-other>%n series from %1 to %2.</extra-other>
    </message>
    <message id="chart.seriesSummary">
        <source>%1: last %2, from %3 to %4.</source>
        <extracomment>%1: series, %2: last, %3: least, %4: greatest value</extracomment>
        <translation>%1：最新值 %2，范围 %3 到 %4。</translation>
    </message>
    <message id="chart.summaryMore" numerus="yes">
        <source>%n more series.</source>
        <translation>
            <numerusform>另有 %n 个序列。</numerusform>
        </translation>
        <extra-one>%n more series.</extra-one>
        <extra-other>%n more series.</extra-other>
    </message>
    <message id="heatmap.summary">
        <source>Heatmap of %1 columns and %2 rows, values from %3 to %4.</source>
        <extracomment>%1: columns, %2: rows, %3 and %4: least and greatest value</extracomment>
        <translation>热力图，%1 列 %2 行，值从 %3 到 %4。</translation>
    </message>
    <message id="spans.summary" numerus="yes">
        <source>%n lanes. Last states: %1</source>
        <extracomment>%1: the last state of each of the first lanes</extracomment>
        <translation>
            <numerusform>%n 条泳道。最新状态：%1</numerusform>
        </translation>
        <extra-one>%n lane. Last states: %1</extra-one>
        <extra-other>%n lanes. Last states: %1</extra-other>
    </message>
    <message id="bars.of">
        <source>%1, %2 categories, %3 series</source>
        <extracomment>%1: title, %2: count of categories, %3: count of series</extracomment>
        <translation>%1，%2 个类别，%3 个序列</translation>
    </message>
    <message id="legend.of">
        <source>Legend of %1</source>
        <extracomment>%1: title of a panel</extracomment>
        <translation>%1 的图例</translation>
    </message>
    <message id="legend.name">
        <source>Name</source>
        <extracomment>heading of the column with the names of series</extracomment>
        <translation>名称</translation>
    </message>
    <message id="legend.off">
        <source>switched off</source>
        <extracomment>a series that has been switched off</extracomment>
        <translation>已隐藏</translation>
    </message>
    <message id="legend.search">
        <source>Search series</source>
        <translation>搜索序列</translation>
    </message>
    <message id="legend.more" numerus="yes">
        <source>%n more series, search to find them</source>
        <translation>
            <numerusform>另有 %n 个序列，可通过搜索查找</numerusform>
        </translation>
        <extra-one>%n more series, search to find it</extra-one>
        <extra-other>%n more series, search to find them</extra-other>
    </message>
    <message id="tip.count">
        <source>%1 of %2</source>
        <extracomment>%1 of %2 series are listed</extracomment>
        <translation>%1/%2</translation>
    </message>
    <message id="tip.more" numerus="yes">
        <source>%n more</source>
        <translation>
            <numerusform>还有 %n 项</numerusform>
        </translation>
        <extra-one>%n more</extra-one>
        <extra-other>%n more</extra-other>
    </message>
    <message id="table.of">
        <source>Table of %1</source>
        <extracomment>%1: title of a panel</extracomment>
        <translation>%1 的表格</translation>
    </message>
    <message id="table.filter">
        <source>Filter %1</source>
        <extracomment>%1: name of a column</extracomment>
        <translation>筛选 %1</translation>
    </message>
    <message id="table.filterShort">
        <source>Filter</source>
        <extracomment>placeholder of a filter field</extracomment>
        <translation>筛选</translation>
    </message>
    <message id="table.cut">
        <source>%1 of %2 rows</source>
        <extracomment>%1 of %2 rows</extracomment>
        <translation>%1 行，共 %2 行</translation>
    </message>
    <message id="table.before">
        <source>Previous</source>
        <translation>上一页</translation>
    </message>
    <message id="table.next">
        <source>Next</source>
        <translation>下一页</translation>
    </message>
    <message id="table.page">
        <source>Page %1 of %2</source>
        <extracomment>%1 of %2</extracomment>
        <translation>第 %1 页，共 %2 页</translation>
    </message>
    <message id="logs.detail">
        <source>Detail</source>
        <translation>详情</translation>
    </message>
    <message id="logs.more" numerus="yes">
        <source>%n more lines</source>
        <translation>
            <numerusform>还有 %n 行</numerusform>
        </translation>
        <extra-one>%n more line</extra-one>
        <extra-other>%n more lines</extra-other>
    </message>
    <message id="time.range">
        <source>Time range</source>
        <translation>时间范围</translation>
    </message>
    <message id="time.from">
        <source>From</source>
        <translation>开始</translation>
    </message>
    <message id="time.to">
        <source>To</source>
        <translation>结束</translation>
    </message>
    <message id="time.apply">
        <source>Apply</source>
        <translation>应用</translation>
    </message>
    <message id="time.copy">
        <source>Copy time range</source>
        <translation>复制时间范围</translation>
    </message>
    <message id="time.paste">
        <source>Paste time range</source>
        <translation>粘贴时间范围</translation>
    </message>
    <message id="time.nothingToPaste">
        <source>The clipboard holds no time range.</source>
        <translation>剪贴板中没有时间范围。</translation>
    </message>
    <message id="time.recent">
        <source>Recent</source>
        <translation>最近使用</translation>
    </message>
    <message id="time.quick">
        <source>Quick ranges</source>
        <translation>快捷范围</translation>
    </message>
    <message id="time.searchQuick">
        <source>Search quick ranges</source>
        <translation>搜索快捷范围</translation>
    </message>
    <message id="time.zone">
        <source>Time zone</source>
        <translation>时区</translation>
    </message>
    <message id="time.zoomOut">
        <source>Zoom out</source>
        <translation>缩小</translation>
    </message>
    <message id="time.expectedFrom">
        <source>Expected a time like now-6h, now/d or 2026-11-24 10:00</source>
        <translation>应为时间，例如 now-6h、now/d 或 2026-11-24 10:00</translation>
    </message>
    <message id="time.expectedTo">
        <source>Expected a time like now, now/d or 2026-11-24 11:00</source>
        <translation>应为时间，例如 now、now/d 或 2026-11-24 11:00</translation>
    </message>
    <message id="time.expectedOrder">
        <source>Expected a time after the beginning</source>
        <translation>应晚于开始时间</translation>
    </message>
    <message id="time.expectedZone">
        <source>Expected a zone like Europe/Berlin or utc</source>
        <translation>应为时区，例如 Europe/Berlin 或 utc</translation>
    </message>
    <message id="time.lastSeconds" numerus="yes">
        <source>Last %n seconds</source>
        <translation>
            <numerusform>最近 %n 秒</numerusform>
        </translation>
        <extra-one>Last %n second</extra-one>
        <extra-other>Last %n seconds</extra-other>
    </message>
    <message id="time.lastMinutes" numerus="yes">
        <source>Last %n minutes</source>
        <translation>
            <numerusform>最近 %n 分钟</numerusform>
        </translation>
        <extra-one>Last %n minute</extra-one>
        <extra-other>Last %n minutes</extra-other>
    </message>
    <message id="time.lastHours" numerus="yes">
        <source>Last %n hours</source>
        <translation>
            <numerusform>最近 %n 小时</numerusform>
        </translation>
        <extra-one>Last %n hour</extra-one>
        <extra-other>Last %n hours</extra-other>
    </message>
    <message id="time.lastDays" numerus="yes">
        <source>Last %n days</source>
        <translation>
            <numerusform>最近 %n 天</numerusform>
        </translation>
        <extra-one>Last %n day</extra-one>
        <extra-other>Last %n days</extra-other>
    </message>
    <message id="time.lastWeeks" numerus="yes">
        <source>Last %n weeks</source>
        <translation>
            <numerusform>最近 %n 周</numerusform>
        </translation>
        <extra-one>Last %n week</extra-one>
        <extra-other>Last %n weeks</extra-other>
    </message>
    <message id="time.lastMonths" numerus="yes">
        <source>Last %n months</source>
        <translation>
            <numerusform>最近 %n 个月</numerusform>
        </translation>
        <extra-one>Last %n month</extra-one>
        <extra-other>Last %n months</extra-other>
    </message>
    <message id="time.lastYears" numerus="yes">
        <source>Last %n years</source>
        <translation>
            <numerusform>最近 %n 年</numerusform>
        </translation>
        <extra-one>Last %n year</extra-one>
        <extra-other>Last %n years</extra-other>
    </message>
    <message id="time.yesterday">
        <source>Yesterday</source>
        <translation>昨天</translation>
    </message>
    <message id="time.beforeYesterday">
        <source>Day before yesterday</source>
        <translation>前天</translation>
    </message>
    <message id="time.weekAgo">
        <source>This day last week</source>
        <translation>上周的今天</translation>
    </message>
    <message id="time.lastWeek">
        <source>Previous week</source>
        <translation>上周</translation>
    </message>
    <message id="time.lastMonth">
        <source>Previous month</source>
        <translation>上个月</translation>
    </message>
    <message id="time.lastYear">
        <source>Previous year</source>
        <translation>去年</translation>
    </message>
    <message id="time.today">
        <source>Today</source>
        <translation>今天</translation>
    </message>
    <message id="time.todaySoFar">
        <source>Today so far</source>
        <translation>今天至今</translation>
    </message>
    <message id="time.thisWeek">
        <source>This week</source>
        <translation>本周</translation>
    </message>
    <message id="time.weekSoFar">
        <source>This week so far</source>
        <translation>本周至今</translation>
    </message>
    <message id="time.thisMonth">
        <source>This month</source>
        <translation>本月</translation>
    </message>
    <message id="time.monthSoFar">
        <source>This month so far</source>
        <translation>本月至今</translation>
    </message>
    <message id="time.thisYear">
        <source>This year</source>
        <translation>今年</translation>
    </message>
    <message id="time.yearSoFar">
        <source>This year so far</source>
        <translation>今年至今</translation>
    </message>
    <message id="refresh.now">
        <source>Refresh</source>
        <translation>刷新</translation>
    </message>
    <message id="refresh.every">
        <source>Refresh period</source>
        <translation>刷新间隔</translation>
    </message>
    <message id="refresh.everyNow">
        <source>Refresh period: %1</source>
        <extracomment>%1: period, such as 10s, or Off</extracomment>
        <translation>刷新间隔：%1</translation>
    </message>
    <message id="refresh.off">
        <source>Off</source>
        <translation>关闭</translation>
    </message>
    <message id="refresh.offShort">
        <source>Off</source>
        <extracomment>on the button, when nothing is refreshed by itself</extracomment>
        <translation>关</translation>
    </message>
    <message id="variable.bar">
        <source>Variables</source>
        <translation>变量</translation>
    </message>
    <message id="variable.all">
        <source>All</source>
        <translation>全部</translation>
    </message>
    <message id="variable.none">
        <source>None</source>
        <extracomment>a variable without a value</extracomment>
        <translation>无</translation>
    </message>
    <message id="filter.add">
        <source>Add filter</source>
        <translation>添加筛选条件</translation>
    </message>
    <message id="filter.change">
        <source>Change filter %1</source>
        <extracomment>%1: the filter, such as job = api</extracomment>
        <translation>修改筛选条件 %1</translation>
    </message>
    <message id="filter.remove">
        <source>Remove filter %1</source>
        <extracomment>%1: the filter, such as job = api</extracomment>
        <translation>移除筛选条件 %1</translation>
    </message>
    <message id="filter.label">
        <source>Label</source>
        <extracomment>the name of a label of the data, such as job</extracomment>
        <translation>标签</translation>
    </message>
    <message id="filter.comparison">
        <source>Comparison</source>
        <extracomment>how a label is compared with a value</extracomment>
        <translation>比较方式</translation>
    </message>
    <message id="filter.equals">
        <source>equals</source>
        <translation>等于</translation>
    </message>
    <message id="filter.differs">
        <source>differs from</source>
        <translation>不等于</translation>
    </message>
    <message id="filter.matches">
        <source>matches</source>
        <extracomment>a regular expression</extracomment>
        <translation>匹配</translation>
    </message>
    <message id="filter.notMatches">
        <source>does not match</source>
        <extracomment>a regular expression</extracomment>
        <translation>不匹配</translation>
    </message>
    <message id="filter.value">
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message id="filter.expectedLabel">
        <source>Expected the name of a label, such as job</source>
        <translation>应为标签名，例如 job</translation>
    </message>
    <message id="filter.noList">
        <source>The data source did not list what there is. A typed name works too.</source>
        <translation>数据源未列出可选项。也可以直接输入名称。</translation>
    </message>
    <message id="filter.apply">
        <source>Apply</source>
        <translation>应用</translation>
    </message>
    <message id="share.open">
        <source>Share</source>
        <translation>分享</translation>
    </message>
    <message id="share.title">
        <source>Share this dashboard</source>
        <translation>分享此仪表板</translation>
    </message>
    <message id="share.link">
        <source>Link</source>
        <translation>链接</translation>
    </message>
    <message id="share.locked">
        <source>Keep the range as it is now</source>
        <translation>锁定当前时间范围</translation>
    </message>
    <message id="share.theme">
        <source>Theme</source>
        <translation>主题</translation>
    </message>
    <message id="share.themeTheirs">
        <source>As the reader has chosen</source>
        <translation>跟随访问者的选择</translation>
    </message>
    <message id="share.copy">
        <source>Copy link</source>
        <translation>复制链接</translation>
    </message>
    <message id="share.cancel">
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message id="share.copied">
        <source>The link is in the clipboard.</source>
        <translation>链接已复制到剪贴板。</translation>
    </message>
    <message id="share.notCopied">
        <source>The browser does not let this page write to the clipboard. Copy this:</source>
        <translation>浏览器不允许此页面写入剪贴板。请复制以下内容：</translation>
    </message>
    <message id="share.pasteHere">
        <source>The browser does not let this page read the clipboard. Paste here:</source>
        <translation>浏览器不允许此页面读取剪贴板。请粘贴到这里：</translation>
    </message>
    <message id="dash.export">
        <source>Export as JSON</source>
        <translation>导出为 JSON</translation>
    </message>
    <message id="menu.nothingToExplore">
        <source>This panel gave no query that Explore can ask.</source>
        <translation>此面板没有可在“探索”中运行的查询。</translation>
    </message>
    <message id="inspect.title">
        <source>Data of %1</source>
        <extracomment>%1: title of a panel</extracomment>
        <translation>%1 的数据</translation>
    </message>
    <message id="inspect.queries">
        <source>Queries</source>
        <translation>查询</translation>
    </message>
    <message id="inspect.facts">
        <source>%1, %2 ms, %3 points</source>
        <extracomment>%1: data source, %2: milliseconds, %3: count of points</extracomment>
        <translation>%1，%2 ms，%3 个数据点</translation>
    </message>
    <message id="keys.time">
        <source>Time range</source>
        <translation>时间范围</translation>
    </message>
    <message id="keys.dashboard">
        <source>Dashboard</source>
        <translation>仪表板</translation>
    </message>
    <message id="keys.panel">
        <source>Panel with the focus or under the pointer</source>
        <translation>获得焦点或指针所指的面板</translation>
    </message>
    <message id="keys.zoomIn">
        <source>Zoom in</source>
        <translation>放大</translation>
    </message>
    <message id="keys.earlier">
        <source>Earlier</source>
        <translation>向前移动</translation>
    </message>
    <message id="keys.later">
        <source>Later</source>
        <translation>向后移动</translation>
    </message>
    <message id="keys.absolute">
        <source>Make the range absolute</source>
        <translation>转为绝对时间范围</translation>
    </message>
    <message id="keys.leave">
        <source>Leave the full view or kiosk mode</source>
        <translation>退出全屏视图或大屏模式</translation>
    </message>
    <message id="keys.noPanel">
        <source>Point at a panel first, or move the focus into one.</source>
        <translation>请先将指针或焦点移到某个面板上。</translation>
    </message>
    <message id="keys.sharing">
        <source>Crosshair: alone, shared, with tooltips</source>
        <translation>十字线：独立、共享、连同提示框共享</translation>
    </message>
    <message id="keys.openRows">
        <source>Open all rows</source>
        <translation>展开所有行</translation>
    </message>
    <message id="keys.closeRows">
        <source>Close all rows</source>
        <translation>折叠所有行</translation>
    </message>
    <message id="keys.sharingOff">
        <source>Crosshair not shared</source>
        <translation>不共享十字线</translation>
    </message>
    <message id="keys.sharingCross">
        <source>Crosshair shared</source>
        <translation>已共享十字线</translation>
    </message>
    <message id="keys.sharingTips">
        <source>Tooltips shared</source>
        <translation>已共享提示框</translation>
    </message>
    <message id="sources.word">
        <source>Other data sources.</source>
        <translation>使用了其他数据源。</translation>
    </message>
    <message id="sources.shownFrom">
        <source>“%1” is not here; its data is shown from “%2”.</source>
        <translation>这里没有“%1”，改为显示“%2”的数据。</translation>
    </message>
    <message id="sources.severalFit">
        <source>“%1” is not here. Which data source is meant? Somebody who may edit the dashboard can choose.</source>
        <translation>这里没有“%1”。应使用哪个数据源？有权编辑此仪表板的人可以选择。</translation>
    </message>
    <message id="sources.noneFits">
        <source>“%1” is not here, nor any other data source of the kind %2.</source>
        <translation>这里没有“%1”，也没有其他 %2 类型的数据源。</translation>
    </message>
    <message id="sources.unnamed">
        <source>default</source>
        <extracomment>in the place of a name, where a dashboard means the default data source</extracomment>
        <translation>默认</translation>
    </message>
    <message id="sources.choose">
        <source>Choose data sources</source>
        <translation>选择数据源</translation>
    </message>
    <message id="sources.insteadOf">
        <source>Instead of “%1”</source>
        <translation>代替“%1”</translation>
    </message>
    <message id="sources.effect">
        <source>This holds for all panels and for everybody, also for later versions of the dashboard. Its JSON stays as it is.</source>
        <translation>此选择对所有面板和所有人生效，也适用于仪表板的后续版本。其 JSON 保持不变。</translation>
    </message>
    <message id="sources.keep">
        <source>Use these</source>
        <translation>使用这些数据源</translation>
    </message>
    <message id="edit.addPanel">
        <source>Add panel</source>
        <translation>添加面板</translation>
    </message>
    <message id="edit.newPanel">
        <source>New panel</source>
        <translation>新面板</translation>
    </message>
    <message id="edit.nothingCopied">
        <source>No panel has been copied.</source>
        <translation>尚未复制任何面板。</translation>
    </message>
    <message id="edit.duplicateNamed">
        <source>Duplicate “%1”</source>
        <translation>创建“%1”的副本</translation>
    </message>
    <message id="edit.removeNamed">
        <source>Remove “%1”</source>
        <translation>移除“%1”</translation>
    </message>
    <message id="edit.removedSaid">
        <source>“%1” is removed. Ctrl+Z brings it back.</source>
        <translation>已移除“%1”。按 Ctrl+Z 可撤销。</translation>
    </message>
    <message id="edit.resizeNamed">
        <source>Resize “%1”</source>
        <translation>调整“%1”的大小</translation>
    </message>
    <message id="edit.moveNamed">
        <source>Move “%1”</source>
        <translation>移动“%1”</translation>
    </message>
    <message id="edit.toV2">
        <source>Change to schema v2</source>
        <translation>改用 Schema v2</translation>
    </message>
    <message id="edit.toV2Effect">
        <source>Tabs, the automatic grid, rules that show a part and variables of a section exist in schema v2 only. The dashboard will be saved in that form, without members that it has no place for; tools that know only the classic form get a simplified view.</source>
        <translation>选项卡、自动网格、显示规则和分区变量仅在 Schema v2 中可用。仪表板将以该格式保存，该格式无法容纳的属性会被丢弃；只支持经典格式的工具将得到简化的视图。</translation>
    </message>
    <message id="edit.tabNumber">
        <source>Tab %1</source>
        <translation>选项卡 %1</translation>
    </message>
    <message id="edit.rowNumber">
        <source>Row %1</source>
        <translation>行 %1</translation>
    </message>
    <message id="edit.addTab">
        <source>Add tab</source>
        <translation>添加选项卡</translation>
    </message>
    <message id="edit.addRow">
        <source>Add row</source>
        <translation>添加行</translation>
    </message>
    <message id="edit.copied">
        <source>“%1” is copied. Paste it while editing any dashboard.</source>
        <translation>已复制“%1”。编辑任意仪表板时均可粘贴。</translation>
    </message>
    <message id="edit.placeOf">
        <source>%1: column %2, line %3, %4 wide, %5 high</source>
        <translation>%1：第 %2 列，第 %3 行，宽 %4，高 %5</translation>
    </message>
    <message id="edit.panel">
        <source>Panel</source>
        <translation>面板</translation>
    </message>
    <message id="edit.tab">
        <source>Tab</source>
        <translation>选项卡</translation>
    </message>
    <message id="edit.row">
        <source>Row</source>
        <translation>行</translation>
    </message>
    <message id="edit.variable">
        <source>Variable</source>
        <translation>变量</translation>
    </message>
    <message id="edit.annotation">
        <source>Annotation</source>
        <translation>标注</translation>
    </message>
    <message id="edit.link">
        <source>Link</source>
        <translation>链接</translation>
    </message>
    <message id="edit.settings">
        <source>Settings</source>
        <translation>设置</translation>
    </message>
    <message id="edit.place">
        <source>place</source>
        <translation>位置</translation>
    </message>
    <message id="edit.panelNumber">
        <source>Panel %1</source>
        <translation>面板 %1</translation>
    </message>
    <message id="edit.dashboard">
        <source>Dashboard</source>
        <translation>仪表板</translation>
    </message>
    <message id="edit.schemaMissing">
        <source>%1 is missing: expected %2.</source>
        <translation>缺少 %1：应为%2。</translation>
    </message>
    <message id="edit.schemaWrong">
        <source>%1 is %2: expected %3.</source>
        <translation>%1 的值是 %2：应为%3。</translation>
    </message>
    <message id="edit.schemaText">
        <source>text</source>
        <translation>文本</translation>
    </message>
    <message id="edit.schemaWord">
        <source>text that is not empty</source>
        <translation>非空文本</translation>
    </message>
    <message id="edit.schemaFlag">
        <source>true or false</source>
        <translation>布尔值 true 或 false</translation>
    </message>
    <message id="edit.schemaNumber">
        <source>a number</source>
        <translation>数字</translation>
    </message>
    <message id="edit.schemaBetween">
        <source>a number from %1 to %2</source>
        <translation>介于 %1 和 %2 之间的数字</translation>
    </message>
    <message id="edit.schemaOneOf">
        <source>one of %1</source>
        <translation>下列值之一：%1</translation>
    </message>
    <message id="edit.schemaList">
        <source>a list</source>
        <translation>列表</translation>
    </message>
    <message id="edit.schemaEntry">
        <source>an entry</source>
        <translation>条目</translation>
    </message>
    <message id="edit.schemaObject">
        <source>an object</source>
        <translation>对象</translation>
    </message>
    <message id="edit.schemaTwice">
        <source>%1 is %2 more than once: expected each to have its own.</source>
        <translation>%1 的值 %2 出现了多次：应各不相同。</translation>
    </message>
    <message id="edit.schemaDeep">
        <source>The JSON is nested deeper than %1 levels.</source>
        <translation>JSON 嵌套超过 %1 层。</translation>
    </message>
    <message id="edit.schemaElement">
        <source>the panel that the layout names</source>
        <translation>布局所引用的面板</translation>
    </message>
    <message id="edit.takeDraft">
        <source>Continue the draft</source>
        <translation>继续编辑草稿</translation>
    </message>
    <message id="edit.undone">
        <source>Undone: %1</source>
        <translation>已撤销：%1</translation>
    </message>
    <message id="edit.redone">
        <source>Redone: %1</source>
        <translation>已重做：%1</translation>
    </message>
    <message id="edit.pasteKey">
        <source>Paste panel</source>
        <translation>粘贴面板</translation>
    </message>
    <message id="edit.held">
        <source>Held. Arrows move, Shift with arrows resizes, Enter puts down, Esc cancels.</source>
        <translation>已抓取。方向键移动，Shift 加方向键调整大小，Enter 放下，Esc 取消。</translation>
    </message>
    <message id="edit.putDown">
        <source>Put down.</source>
        <translation>已放下。</translation>
    </message>
    <message id="edit.putBack">
        <source>Put back.</source>
        <translation>已放回原处。</translation>
    </message>
    <message id="edit.autoSized">
        <source>The automatic grid sets the size of its panels.</source>
        <translation>自动网格中的面板大小由网格决定。</translation>
    </message>
    <message id="edit.heldAt">
        <source>Column %1, line %2, %3 wide, %4 high</source>
        <translation>第 %1 列，第 %2 行，宽 %3，高 %4</translation>
    </message>
    <message id="edit.move">
        <source>Move</source>
        <translation>移动</translation>
    </message>
    <message id="edit.section">
        <source>Row or tab</source>
        <translation>行或选项卡</translation>
    </message>
    <message id="edit.edit">
        <source>Edit</source>
        <translation>编辑</translation>
    </message>
    <message id="edit.duplicate">
        <source>Duplicate</source>
        <translation>创建副本</translation>
    </message>
    <message id="edit.copy">
        <source>Copy panel</source>
        <translation>复制面板</translation>
    </message>
    <message id="edit.moveTo">
        <source>Move to a row or tab…</source>
        <translation>移到行或选项卡…</translation>
    </message>
    <message id="edit.rules">
        <source>Show or hide by a rule</source>
        <translation>按规则显示或隐藏</translation>
    </message>
    <message id="edit.unlink">
        <source>Unlink from the library</source>
        <translation>取消与库的关联</translation>
    </message>
    <message id="edit.toLibrary">
        <source>Make a library panel…</source>
        <translation>转为库面板…</translation>
    </message>
    <message id="edit.remove">
        <source>Remove</source>
        <translation>移除</translation>
    </message>
    <message id="edit.fromQuestion">
        <source>From a question…</source>
        <translation>通过提问…</translation>
    </message>
    <message id="edit.fromLibrary">
        <source>Library panel…</source>
        <translation>库面板…</translation>
    </message>
    <message id="edit.paste">
        <source>Copied panel</source>
        <translation>已复制的面板</translation>
    </message>
    <message id="edit.rowInside">
        <source>Add a row inside</source>
        <translation>在其中添加行</translation>
    </message>
    <message id="edit.tabInside">
        <source>Add a tab inside</source>
        <translation>在其中添加选项卡</translation>
    </message>
    <message id="edit.sectionSettings">
        <source>Title and settings</source>
        <translation>标题和设置</translation>
    </message>
    <message id="edit.moveLeft">
        <source>Move left</source>
        <translation>左移</translation>
    </message>
    <message id="edit.moveUp">
        <source>Move up</source>
        <translation>上移</translation>
    </message>
    <message id="edit.moveRight">
        <source>Move right</source>
        <translation>右移</translation>
    </message>
    <message id="edit.moveDown">
        <source>Move down</source>
        <translation>下移</translation>
    </message>
    <message id="edit.copyOf">
        <source>%1 (copy)</source>
        <translation>%1（副本）</translation>
    </message>
    <message id="edit.dissolve">
        <source>Remove, keep its panels</source>
        <translation>移除但保留其面板</translation>
    </message>
    <message id="edit.removeAll">
        <source>Remove with its panels</source>
        <translation>连同面板一起移除</translation>
    </message>
    <message id="edit.untitled">
        <source>Untitled</source>
        <translation>未命名</translation>
    </message>
    <message id="edit.sectionMenu">
        <source>Change “%1”</source>
        <translation>修改“%1”</translation>
    </message>
    <message id="edit.hideHeader">
        <source>Header hidden</source>
        <translation>隐藏标题栏</translation>
    </message>
    <message id="edit.collapse">
        <source>Closed at first</source>
        <translation>默认折叠</translation>
    </message>
    <message id="edit.repeats">
        <source>Repeats by %1</source>
        <translation>按 %1 重复</translation>
    </message>
    <message id="edit.hasRule">
        <source>Shown by a rule</source>
        <translation>按规则显示</translation>
    </message>
    <message id="edit.grip">
        <source>Move or resize “%1”</source>
        <translation>移动“%1”或调整其大小</translation>
    </message>
    <message id="edit.editNamed">
        <source>Edit “%1”</source>
        <translation>编辑“%1”</translation>
    </message>
    <message id="edit.libraryPanel">
        <source>Library panel</source>
        <translation>库面板</translation>
    </message>
    <message id="edit.discardTitle">
        <source>Discard the draft</source>
        <translation>放弃草稿</translation>
    </message>
    <message id="edit.discardEffect">
        <source>All changes since the last save are lost.</source>
        <translation>上次保存后的所有更改都将丢失。</translation>
    </message>
    <message id="edit.undo">
        <source>Undo</source>
        <translation>撤销</translation>
    </message>
    <message id="edit.redo">
        <source>Redo</source>
        <translation>重做</translation>
    </message>
    <message id="edit.editing">
        <source>Editing</source>
        <translation>编辑中</translation>
    </message>
    <message id="edit.close">
        <source>Close editor</source>
        <translation>关闭编辑器</translation>
    </message>
    <message id="edit.back">
        <source>Back to the panels</source>
        <translation>返回面板</translation>
    </message>
    <message id="edit.undoNamed">
        <source>Undo: %1</source>
        <translation>撤销：%1</translation>
    </message>
    <message id="edit.noUndo">
        <source>Nothing to undo</source>
        <translation>没有可撤销的操作</translation>
    </message>
    <message id="edit.redoNamed">
        <source>Redo: %1</source>
        <translation>重做：%1</translation>
    </message>
    <message id="edit.noRedo">
        <source>Nothing to redo</source>
        <translation>没有可重做的操作</translation>
    </message>
    <message id="edit.draftFailed">
        <source>Draft, which this browser cannot keep</source>
        <translation>草稿（此浏览器无法保留）</translation>
    </message>
    <message id="edit.draft">
        <source>Draft, kept in this browser</source>
        <translation>草稿（保留在此浏览器中）</translation>
    </message>
    <message id="edit.saveDots">
        <source>Save…</source>
        <translation>保存…</translation>
    </message>
    <message id="edit.makeLibraryPanel">
        <source>Make a library panel</source>
        <translation>转为库面板</translation>
    </message>
    <message id="edit.addToLibrary">
        <source>Add to the library</source>
        <translation>添加到库</translation>
    </message>
    <message id="edit.name">
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message id="edit.libraryEffect">
        <source>It is in the library at once. A change to it shows on every dashboard that uses it.</source>
        <translation>它会立即加入库中。对它的更改会体现在所有使用它的仪表板上。</translation>
    </message>
    <message id="edit.kind">
        <source>Kind</source>
        <translation>类型</translation>
    </message>
    <message id="edit.add">
        <source>Add</source>
        <translation>添加</translation>
    </message>
    <message id="edit.addNamed">
        <source>Add “%1”</source>
        <translation>添加“%1”</translation>
    </message>
    <message id="edit.addLibraryPanel">
        <source>Add a library panel</source>
        <translation>添加库面板</translation>
    </message>
    <message id="edit.search">
        <source>Search</source>
        <translation>搜索</translation>
    </message>
    <message id="edit.shownOf">
        <source>%1 of %2 are shown.</source>
        <translation>显示 %1 个，共 %2 个。</translation>
    </message>
    <message id="edit.libraryNone">
        <source>No library panel was found. The menu of a panel makes one.</source>
        <translation>未找到库面板。可通过面板的菜单创建。</translation>
    </message>
    <message id="edit.libraryClash">
        <source>Somebody else changed %2 of the library panel “%1”. Undo that change, or unlink the panel to keep yours.</source>
        <translation>其他人更改了库面板“%1”的 %2。请撤销该项更改，或取消面板与库的关联以保留您的更改。</translation>
    </message>
    <message id="edit.otherDraft">
        <source>Unsaved draft of %1.</source>
        <translation>有一份 %1 的未保存草稿。</translation>
    </message>
    <message id="edit.otherDraftFrom">
        <source>It is from another tab, or from one that was closed.</source>
        <translation>它来自另一个标签页或已关闭的标签页。</translation>
    </message>
    <message id="edit.willMerge">
        <source>Saving shows those changes and merges them with yours.</source>
        <translation>保存时会显示这些更改，并与您的更改合并。</translation>
    </message>
    <message id="edit.lockedWord">
        <source>Not saved here.</source>
        <translation>无法在此保存。</translation>
    </message>
    <message id="edit.provisionedWord">
        <source>Provisioned.</source>
        <translation>已预配。</translation>
    </message>
    <message id="edit.provisioned">
        <source>The next change of the file %1 replaces what is saved here.</source>
        <translation>文件 %1 下次变更时，会覆盖在此保存的内容。</translation>
    </message>
    <message id="edit.twiceWord">
        <source>A panel stands in several places.</source>
        <translation>同一面板出现在多个位置。</translation>
    </message>
    <message id="edit.twice">
        <source>Saving gives each place a copy of its own.</source>
        <translation>保存后，每个位置都会有独立的副本。</translation>
    </message>
    <message id="edit.upgradedWord">
        <source>Older form.</source>
        <translation>旧格式。</translation>
    </message>
    <message id="edit.upgraded">
        <source>Its panels lack ids or places on the grid. Saving writes the whole dashboard in today’s classic form.</source>
        <translation>其面板缺少 ID 或网格位置。保存时会以现行的经典格式写入整个仪表板。</translation>
    </message>
    <message id="edit.libraryWord">
        <source>Library panel “%1”.</source>
        <translation>库面板“%1”。</translation>
    </message>
    <message id="edit.libraryUsers" numerus="yes">
        <source>Saving changes it wherever it is used: on %n dashboards so far.</source>
        <translation>
            <numerusform>保存后，所有使用它的地方都会改变：目前有 %n 个仪表板。</numerusform>
        </translation>
        <extra-one>Saving changes it wherever it is used: on %n dashboard so far.</extra-one>
        <extra-other>Saving changes it wherever it is used: on %n dashboards so far.</extra-other>
    </message>
    <message id="edit.lockedRight">
        <source>You may not change this dashboard. You can save a copy.</source>
        <translation>您无权更改此仪表板，但可以保存副本。</translation>
    </message>
    <message id="edit.lockedFile">
        <source>This dashboard is provisioned from the file %1. Download the JSON to replace that file, or save a copy.</source>
        <translation>此仪表板由文件 %1 预配。请下载 JSON 来替换该文件，或保存副本。</translation>
    </message>
    <message id="edit.lockedTool">
        <source>This dashboard is managed by %1. Download the JSON to change it there, or save a copy.</source>
        <translation>此仪表板由 %1 管理。请下载 JSON 并在那里修改，或保存副本。</translation>
    </message>
    <message id="edit.tooLarge">
        <source>Too large to arrange here</source>
        <translation>内容过多，无法在此排列</translation>
    </message>
    <message id="edit.tooLargeDo">
        <source>The grid takes %1 panels, rows and tabs; this dashboard has %2. Edit a panel from its menu on the dashboard, or change the JSON in the settings.</source>
        <translation>网格最多容纳 %1 个面板、行和选项卡，而此仪表板有 %2 个。请在仪表板上通过面板菜单编辑面板，或在设置中修改 JSON。</translation>
    </message>
    <message id="edit.makeEditable">
        <source>Make editable</source>
        <translation>设为可编辑</translation>
    </message>
    <message id="edit.readOnly">
        <source>This dashboard is marked as read-only</source>
        <translation>此仪表板已设为只读</translation>
    </message>
    <message id="edit.notPermitted">
        <source>Changing this dashboard takes the right to edit it.</source>
        <translation>更改此仪表板需要其编辑权限。</translation>
    </message>
    <message id="edit.questionTitle">
        <source>Add panels from a question</source>
        <translation>通过提问添加面板</translation>
    </message>
    <message id="edit.noMetric" numerus="yes">
        <source>None of the source’s %n metrics fits “%1”. Try fewer words, or words of a metric’s name.</source>
        <translation>
            <numerusform>数据源的 %n 个指标中没有与“%1”匹配的。请减少关键词，或使用指标名称中的词。</numerusform>
        </translation>
        <extra-one>The source has %n metric, and it does not fit “%1”.</extra-one>
        <extra-other>None of the source’s %n metrics fits “%1”. Try fewer words, or words of a metric’s name.</extra-other>
    </message>
    <message id="edit.noneTicked">
        <source>Ask a question, and tick at least one panel.</source>
        <translation>请提问，并至少勾选一个面板。</translation>
    </message>
    <message id="edit.question">
        <source>Question</source>
        <translation>问题</translation>
    </message>
    <message id="edit.questionHelp">
        <source>In English, such as “CPU by host”, “p99 latency by route” or “top 5 memory by pod”.</source>
        <translation>请使用英语，例如“CPU by host”“p99 latency by route”或“top 5 memory by pod”。</translation>
    </message>
    <message id="edit.suggested">
        <source>Panels</source>
        <translation>面板</translation>
    </message>
    <message id="edit.noLabel">
        <source>It has no label for “%1”.</source>
        <translation>它没有与“%1”对应的标签。</translation>
    </message>
    <message id="edit.cpuBusy">
        <source>CPU busy</source>
        <translation>CPU 使用率</translation>
    </message>
    <message id="edit.cpuCores">
        <source>CPU cores used</source>
        <translation>已用 CPU 核数</translation>
    </message>
    <message id="edit.memoryUsed">
        <source>Memory used</source>
        <translation>已用内存</translation>
    </message>
    <message id="edit.diskUsed">
        <source>Disk space used</source>
        <translation>已用磁盘空间</translation>
    </message>
    <message id="edit.received">
        <source>Network received</source>
        <translation>网络接收</translation>
    </message>
    <message id="edit.sent">
        <source>Network sent</source>
        <translation>网络发送</translation>
    </message>
    <message id="edit.targetsUp">
        <source>Targets up</source>
        <translation>在线目标</translation>
    </message>
    <message id="edit.titleBy">
        <source>%1 by %2</source>
        <translation>%1（按 %2）</translation>
    </message>
    <message id="edit.added">
        <source>Added</source>
        <translation>已添加</translation>
    </message>
    <message id="edit.removed">
        <source>Removed</source>
        <translation>已移除</translation>
    </message>
    <message id="edit.changed">
        <source>Changed</source>
        <translation>已更改</translation>
    </message>
    <message id="edit.moved">
        <source>Moved</source>
        <translation>已移动</translation>
    </message>
    <message id="edit.noDifference">
        <source>Nothing differs.</source>
        <translation>没有差异。</translation>
    </message>
    <message id="edit.bothChanged">
        <source>Both changed %1</source>
        <translation>双方都更改了 %1</translation>
    </message>
    <message id="edit.mine">
        <source>Keep mine</source>
        <translation>保留我的</translation>
    </message>
    <message id="edit.theirs">
        <source>Take the saved one</source>
        <translation>采用已保存的</translation>
    </message>
    <message id="edit.discard">
        <source>Discard</source>
        <translation>放弃</translation>
    </message>
    <message id="edit.savedCopy">
        <source>Saved as “%1”.</source>
        <translation>已另存为“%1”。</translation>
    </message>
    <message id="edit.copyTitle">
        <source>Save as a new dashboard</source>
        <translation>另存为新仪表板</translation>
    </message>
    <message id="edit.title">
        <source>Title</source>
        <translation>标题</translation>
    </message>
    <message id="edit.copyLibrary">
        <source>Changes to library panels stay in the draft of this dashboard.</source>
        <translation>对库面板的更改会留在此仪表板的草稿中。</translation>
    </message>
    <message id="edit.libraryUnsaved">
        <source>The dashboard is saved, the library panel “%1” is not. %2</source>
        <translation>仪表板已保存，但库面板“%1”未保存。%2</translation>
    </message>
    <message id="edit.takeSaved">
        <source>Take over what was saved</source>
        <translation>采用已保存的内容</translation>
    </message>
    <message id="edit.download">
        <source>Download JSON</source>
        <translation>下载 JSON</translation>
    </message>
    <message id="edit.saveAs">
        <source>Save as…</source>
        <translation>另存为…</translation>
    </message>
    <message id="edit.youSaved">
        <source>You saved version %1 elsewhere.</source>
        <translation>您在别处保存了版本 %1。</translation>
    </message>
    <message id="edit.theySaved">
        <source>%1 saved version %2 meanwhile.</source>
        <translation>%1 在此期间保存了版本 %2。</translation>
    </message>
    <message id="edit.choose" numerus="yes">
        <source>Both changed %n things: choose what holds. The rest is merged.</source>
        <translation>
            <numerusform>有 %n 处双方都做了更改，请选择保留哪一方。其余更改会自动合并。</numerusform>
        </translation>
        <extra-one>Both changed %n thing: choose what holds. The rest is merged.</extra-one>
        <extra-other>Both changed %n things: choose what holds. The rest is merged.</extra-other>
    </message>
    <message id="edit.mergedWell">
        <source>The changes of both are kept.</source>
        <translation>双方的更改都会保留。</translation>
    </message>
    <message id="edit.theirChanges">
        <source>Saved meanwhile</source>
        <translation>在此期间保存的更改</translation>
    </message>
    <message id="edit.saveTitle">
        <source>Save dashboard</source>
        <translation>保存仪表板</translation>
    </message>
    <message id="edit.mergeAndSave">
        <source>Merge and save</source>
        <translation>合并并保存</translation>
    </message>
    <message id="edit.save">
        <source>Save</source>
        <translation>保存</translation>
    </message>
    <message id="edit.saved">
        <source>Saved as version %1.</source>
        <translation>已保存为版本 %1。</translation>
    </message>
    <message id="edit.message">
        <source>Message</source>
        <translation>说明</translation>
    </message>
    <message id="edit.messageHint">
        <source>What changed, and why</source>
        <translation>更改内容及原因</translation>
    </message>
    <message id="edit.keepView">
        <source>Open with the time range and the variables that are chosen now</source>
        <translation>打开时使用当前选择的时间范围和变量</translation>
    </message>
    <message id="edit.otherForm">
        <source>Another form.</source>
        <translation>格式将改变。</translation>
    </message>
    <message id="edit.savedAsV2">
        <source>The dashboard is saved as schema v2 from now on.</source>
        <translation>此后仪表板将以 Schema v2 格式保存。</translation>
    </message>
    <message id="edit.savedAsClassic">
        <source>The dashboard is saved in the classic form from now on.</source>
        <translation>此后仪表板将以经典格式保存。</translation>
    </message>
    <message id="edit.myChanges">
        <source>What this save changes</source>
        <translation>本次保存的更改</translation>
    </message>
    <message id="edit.gone">
        <source>This dashboard has been deleted. Your draft can be saved as a new one.</source>
        <translation>此仪表板已被删除。您的草稿可另存为新仪表板。</translation>
    </message>
    <message id="edit.colour">
        <source>Colour</source>
        <translation>颜色</translation>
    </message>
    <message id="edit.enabled">
        <source>Enabled</source>
        <translation>启用</translation>
    </message>
    <message id="edit.storedHere">
        <source>Annotations stored here</source>
        <translation>本系统存储的标注</translation>
    </message>
    <message id="edit.which">
        <source>Which ones</source>
        <translation>范围</translation>
    </message>
    <message id="edit.ofDashboard">
        <source>Those of this dashboard</source>
        <translation>此仪表板的标注</translation>
    </message>
    <message id="edit.withTags">
        <source>Those with tags</source>
        <translation>带指定标记的标注</translation>
    </message>
    <message id="edit.limit">
        <source>At most</source>
        <translation>数量上限</translation>
    </message>
    <message id="edit.tags">
        <source>Tags</source>
        <translation>标记</translation>
    </message>
    <message id="edit.matchAny">
        <source>One of the tags is enough</source>
        <translation>匹配任一标记即可</translation>
    </message>
    <message id="edit.text">
        <source>Text</source>
        <translation>文本</translation>
    </message>
    <message id="edit.tagKeys">
        <source>Labels as tags</source>
        <translation>用作标记的标签</translation>
    </message>
    <message id="edit.onPanels">
        <source>Only on these panels</source>
        <translation>仅在这些面板上显示</translation>
    </message>
    <message id="edit.exceptPanels">
        <source>On all but these instead</source>
        <translation>改为排除这些面板</translation>
    </message>
    <message id="edit.editAnnotations">
        <source>Edit annotations</source>
        <translation>编辑标注</translation>
    </message>
    <message id="edit.addAnnotation">
        <source>Add annotation query</source>
        <translation>添加标注查询</translation>
    </message>
    <message id="edit.standard">
        <source>Standard</source>
        <translation>标准</translation>
    </message>
    <message id="edit.inPixels">
        <source>In pixels</source>
        <translation>按像素</translation>
    </message>
    <message id="edit.fillScreen">
        <source>Fill the screen</source>
        <translation>填满屏幕</translation>
    </message>
    <message id="edit.columns">
        <source>Columns at most</source>
        <translation>最大列数</translation>
    </message>
    <message id="edit.columnWidth">
        <source>Least width</source>
        <translation>最小宽度</translation>
    </message>
    <message id="edit.narrow">
        <source>Narrow</source>
        <translation>窄</translation>
    </message>
    <message id="edit.wide">
        <source>Wide</source>
        <translation>宽</translation>
    </message>
    <message id="edit.widthPixels">
        <source>Width in pixels</source>
        <translation>宽度（像素）</translation>
    </message>
    <message id="edit.rowHeight">
        <source>Height</source>
        <translation>高度</translation>
    </message>
    <message id="edit.short">
        <source>Short</source>
        <translation>矮</translation>
    </message>
    <message id="edit.tall">
        <source>Tall</source>
        <translation>高</translation>
    </message>
    <message id="edit.heightPixels">
        <source>Height in pixels</source>
        <translation>高度（像素）</translation>
    </message>
    <message id="edit.editLayout">
        <source>Edit layout</source>
        <translation>编辑布局</translation>
    </message>
    <message id="edit.classicWord">
        <source>Classic dashboard.</source>
        <translation>经典仪表板。</translation>
    </message>
    <message id="edit.classicLacks">
        <source>Tabs, the automatic grid, rules that show a part and variables of a section need schema v2.</source>
        <translation>选项卡、自动网格、显示规则和分区变量需要 Schema v2。</translation>
    </message>
    <message id="edit.grid">
        <source>Grid of 24 columns</source>
        <translation>24 列网格</translation>
    </message>
    <message id="edit.autoGrid">
        <source>Automatic grid</source>
        <translation>自动网格</translation>
    </message>
    <message id="edit.rows">
        <source>Rows</source>
        <translation>行</translation>
    </message>
    <message id="edit.tabs">
        <source>Tabs</source>
        <translation>选项卡</translation>
    </message>
    <message id="edit.arrangedIn">
        <source>Arranged in</source>
        <translation>排列方式</translation>
    </message>
    <message id="edit.flattens">
        <source>A grid takes all panels; the rows or tabs go, with their rules and variables.</source>
        <translation>所有面板将放入一个网格；行或选项卡连同其规则和变量将被移除。</translation>
    </message>
    <message id="edit.onVariable">
        <source>A variable</source>
        <translation>变量</translation>
    </message>
    <message id="edit.onRange">
        <source>The time range</source>
        <translation>时间范围</translation>
    </message>
    <message id="edit.onData">
        <source>The panel’s data</source>
        <translation>面板的数据</translation>
    </message>
    <message id="edit.dependsOn">
        <source>Depends on</source>
        <translation>取决于</translation>
    </message>
    <message id="edit.comparison">
        <source>Comparison</source>
        <translation>比较方式</translation>
    </message>
    <message id="edit.equals">
        <source>is</source>
        <translation>等于</translation>
    </message>
    <message id="edit.notEquals">
        <source>is not</source>
        <translation>不等于</translation>
    </message>
    <message id="edit.matches">
        <source>matches</source>
        <translation>匹配</translation>
    </message>
    <message id="edit.notMatches">
        <source>does not match</source>
        <translation>不匹配</translation>
    </message>
    <message id="edit.hasData">
        <source>There is data</source>
        <translation>有数据</translation>
    </message>
    <message id="edit.shorterThan">
        <source>Shorter than</source>
        <translation>短于</translation>
    </message>
    <message id="edit.conditions">
        <source>Conditions</source>
        <translation>条件</translation>
    </message>
    <message id="edit.addCondition">
        <source>Add condition</source>
        <translation>添加条件</translation>
    </message>
    <message id="edit.then">
        <source>Then</source>
        <translation>则</translation>
    </message>
    <message id="edit.showIt">
        <source>Show it</source>
        <translation>显示</translation>
    </message>
    <message id="edit.hideIt">
        <source>Hide it</source>
        <translation>隐藏</translation>
    </message>
    <message id="edit.when">
        <source>When</source>
        <translation>当</translation>
    </message>
    <message id="edit.allHold">
        <source>All conditions hold</source>
        <translation>满足所有条件</translation>
    </message>
    <message id="edit.oneHolds">
        <source>One condition holds</source>
        <translation>满足任一条件</translation>
    </message>
    <message id="edit.fixedWord">
        <source>Fixed place.</source>
        <translation>位置固定。</translation>
    </message>
    <message id="edit.useAutoGrid">
        <source>Use an automatic grid</source>
        <translation>使用自动网格</translation>
    </message>
    <message id="edit.rulesNeedAuto">
        <source>A single panel comes and goes only in an automatic grid. Whole rows and tabs can have rules in any layout.</source>
        <translation>只有在自动网格中才能按规则显示或隐藏单个面板。整行和选项卡在任何布局中都可设置规则。</translation>
    </message>
    <message id="edit.rulesOf">
        <source>When “%1” is shown</source>
        <translation>何时显示“%1”</translation>
    </message>
    <message id="edit.noSection">
        <source>This row or tab is no longer there.</source>
        <translation>此行或选项卡已不存在。</translation>
    </message>
    <message id="edit.repeat">
        <source>Repeat for each value of</source>
        <translation>按此变量的每个值重复</translation>
    </message>
    <message id="edit.noRepeat">
        <source>No variable</source>
        <translation>不使用变量</translation>
    </message>
    <message id="edit.ownVariables">
        <source>Variables that hold only here</source>
        <translation>仅在此处有效的变量</translation>
    </message>
    <message id="edit.cursor">
        <source>Charts share</source>
        <translation>图表间共享</translation>
    </message>
    <message id="edit.cursorOff">
        <source>Nothing</source>
        <translation>不共享</translation>
    </message>
    <message id="edit.cursorLine">
        <source>The crosshair</source>
        <translation>十字线</translation>
    </message>
    <message id="edit.cursorTips">
        <source>Crosshair and tooltip</source>
        <translation>十字线和提示框</translation>
    </message>
    <message id="edit.editable">
        <source>Editable</source>
        <translation>可编辑</translation>
    </message>
    <message id="edit.zone">
        <source>Time zone</source>
        <translation>时区</translation>
    </message>
    <message id="edit.readers">
        <source>The reader’s</source>
        <translation>跟随访问者</translation>
    </message>
    <message id="edit.browsers">
        <source>The browser’s</source>
        <translation>跟随浏览器</translation>
    </message>
    <message id="edit.weekStart">
        <source>First day of the week</source>
        <translation>每周第一天</translation>
    </message>
    <message id="edit.monday">
        <source>Monday</source>
        <translation>星期一</translation>
    </message>
    <message id="edit.saturday">
        <source>Saturday</source>
        <translation>星期六</translation>
    </message>
    <message id="edit.sunday">
        <source>Sunday</source>
        <translation>星期日</translation>
    </message>
    <message id="edit.fiscal">
        <source>First month of the fiscal year</source>
        <translation>财年起始月份</translation>
    </message>
    <message id="edit.refreshChoices">
        <source>Refresh periods to choose from</source>
        <translation>可选的刷新间隔</translation>
    </message>
    <message id="edit.hidePicker">
        <source>Hide the time picker</source>
        <translation>隐藏时间选择器</translation>
    </message>
    <message id="edit.editSettings">
        <source>Edit settings</source>
        <translation>编辑设置</translation>
    </message>
    <message id="edit.momentExpected">
        <source>Expected a time such as now-6h or 2026-01-31 08:00.</source>
        <translation>应为时间，例如 now-6h 或 2026-01-31 08:00。</translation>
    </message>
    <message id="edit.periodExpected">
        <source>Expected a period such as 30s or 5m, or nothing.</source>
        <translation>应为时长，例如 30s 或 5m，也可留空。</translation>
    </message>
    <message id="edit.time">
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message id="edit.refresh">
        <source>Refresh every</source>
        <translation>刷新间隔</translation>
    </message>
    <message id="edit.nowDelay">
        <source>Leave out the last</source>
        <translation>排除最近</translation>
    </message>
    <message id="edit.noJson">
        <source>This is not JSON: %1</source>
        <translation>这不是 JSON：%1</translation>
    </message>
    <message id="edit.editJson">
        <source>Edit JSON</source>
        <translation>编辑 JSON</translation>
    </message>
    <message id="edit.jsonV2">
        <source>Schema v2. What passes the check is in the draft at once.</source>
        <translation>Schema v2。通过检查的内容会立即写入草稿。</translation>
    </message>
    <message id="edit.jsonClassic">
        <source>Classic schema. What passes the check is in the draft at once.</source>
        <translation>经典格式。通过检查的内容会立即写入草稿。</translation>
    </message>
    <message id="edit.jsonLabel">
        <source>JSON of the dashboard</source>
        <translation>仪表板的 JSON</translation>
    </message>
    <message id="edit.problems" numerus="yes">
        <source>Not in the draft: %n problems</source>
        <translation>
            <numerusform>未写入草稿：有 %n 个问题</numerusform>
        </translation>
        <extra-one>Not in the draft: %n problem</extra-one>
        <extra-other>Not in the draft: %n problems</extra-other>
    </message>
    <message id="edit.leadsTo">
        <source>Leads to</source>
        <translation>指向</translation>
    </message>
    <message id="edit.anAddress">
        <source>An address</source>
        <translation>地址</translation>
    </message>
    <message id="edit.taggedDashboards">
        <source>Dashboards with tags</source>
        <translation>带指定标记的仪表板</translation>
    </message>
    <message id="edit.address">
        <source>Address</source>
        <translation>地址</translation>
    </message>
    <message id="edit.tooltip">
        <source>Tooltip</source>
        <translation>提示框</translation>
    </message>
    <message id="edit.asMenu">
        <source>As a menu</source>
        <translation>显示为菜单</translation>
    </message>
    <message id="edit.keepTime">
        <source>With the time range</source>
        <translation>带上时间范围</translation>
    </message>
    <message id="edit.includeVars">
        <source>With the variables</source>
        <translation>带上变量</translation>
    </message>
    <message id="edit.newTab">
        <source>In a new tab</source>
        <translation>在新标签页中打开</translation>
    </message>
    <message id="edit.editLinks">
        <source>Edit links</source>
        <translation>编辑链接</translation>
    </message>
    <message id="edit.addLink">
        <source>Add link</source>
        <translation>添加链接</translation>
    </message>
    <message id="edit.general">
        <source>General</source>
        <translation>常规</translation>
    </message>
    <message id="edit.variables">
        <source>Variables</source>
        <translation>变量</translation>
    </message>
    <message id="edit.annotations">
        <source>Annotations</source>
        <translation>标注</translation>
    </message>
    <message id="edit.links">
        <source>Links</source>
        <translation>链接</translation>
    </message>
    <message id="edit.permissions">
        <source>Permissions</source>
        <translation>权限</translation>
    </message>
    <message id="edit.json">
        <source>JSON</source>
        <translation>JSON</translation>
    </message>
    <message id="edit.label">
        <source>Label</source>
        <translation>显示名称</translation>
    </message>
    <message id="edit.display">
        <source>Shown</source>
        <translation>显示方式</translation>
    </message>
    <message id="edit.withLabel">
        <source>With its label</source>
        <translation>带显示名称</translation>
    </message>
    <message id="edit.withoutLabel">
        <source>Without a label</source>
        <translation>不带显示名称</translation>
    </message>
    <message id="edit.notShown">
        <source>Not at all</source>
        <translation>不显示</translation>
    </message>
    <message id="edit.description">
        <source>Description</source>
        <translation>描述</translation>
    </message>
    <message id="edit.multi">
        <source>Several values at once</source>
        <translation>允许多选</translation>
    </message>
    <message id="edit.includeAll">
        <source>Offer “All”</source>
        <translation>提供“全部”选项</translation>
    </message>
    <message id="edit.allValue">
        <source>Value of “All”</source>
        <translation>“全部”的值</translation>
    </message>
    <message id="edit.regex">
        <source>Keep what matches</source>
        <translation>仅保留匹配项</translation>
    </message>
    <message id="edit.sort">
        <source>Order</source>
        <translation>排序</translation>
    </message>
    <message id="edit.sortNone">
        <source>As they come</source>
        <translation>保持原顺序</translation>
    </message>
    <message id="edit.sortAz">
        <source>A to Z</source>
        <translation>A 到 Z</translation>
    </message>
    <message id="edit.sortZa">
        <source>Z to A</source>
        <translation>Z 到 A</translation>
    </message>
    <message id="edit.sortUp">
        <source>Numbers, rising</source>
        <translation>数字升序</translation>
    </message>
    <message id="edit.sortDown">
        <source>Numbers, falling</source>
        <translation>数字降序</translation>
    </message>
    <message id="edit.sortAzCase">
        <source>A to Z, whatever the case</source>
        <translation>A 到 Z，不区分大小写</translation>
    </message>
    <message id="edit.sortZaCase">
        <source>Z to A, whatever the case</source>
        <translation>Z 到 A，不区分大小写</translation>
    </message>
    <message id="edit.sortNatural">
        <source>Natural, rising</source>
        <translation>自然升序</translation>
    </message>
    <message id="edit.sortNaturalDown">
        <source>Natural, falling</source>
        <translation>自然降序</translation>
    </message>
    <message id="edit.query">
        <source>Query</source>
        <translation>查询</translation>
    </message>
    <message id="edit.values">
        <source>Values, separated by commas</source>
        <translation>值（用英文逗号分隔）</translation>
    </message>
    <message id="edit.kindQuery">
        <source>Values of a query</source>
        <translation>查询的值</translation>
    </message>
    <message id="edit.kindCustom">
        <source>List of values</source>
        <translation>值列表</translation>
    </message>
    <message id="edit.kindText">
        <source>Text box</source>
        <translation>文本框</translation>
    </message>
    <message id="edit.value">
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message id="edit.kindConstant">
        <source>Constant</source>
        <translation>常量</translation>
    </message>
    <message id="edit.kindSource">
        <source>Data source</source>
        <translation>数据源</translation>
    </message>
    <message id="edit.sourceType">
        <source>Type of source</source>
        <translation>数据源类型</translation>
    </message>
    <message id="edit.kindInterval">
        <source>Interval</source>
        <translation>间隔</translation>
    </message>
    <message id="edit.auto">
        <source>Offer “auto”</source>
        <translation>提供“auto”选项</translation>
    </message>
    <message id="edit.autoCount">
        <source>Steps in the time range</source>
        <translation>时间范围内的步数</translation>
    </message>
    <message id="edit.autoMin">
        <source>Shortest step</source>
        <translation>最小步长</translation>
    </message>
    <message id="edit.kindFilters">
        <source>Label filters</source>
        <translation>标签筛选</translation>
    </message>
    <message id="edit.kindGroupBy">
        <source>Group by</source>
        <translation>分组依据</translation>
    </message>
    <message id="edit.kindSwitch">
        <source>Switch</source>
        <translation>开关</translation>
    </message>
    <message id="edit.whenOn">
        <source>Value when on</source>
        <translation>开启时的值</translation>
    </message>
    <message id="edit.whenOff">
        <source>Value when off</source>
        <translation>关闭时的值</translation>
    </message>
    <message id="edit.preview" numerus="yes">
        <source>Preview: %n values</source>
        <translation>
            <numerusform>预览：%n 个值</numerusform>
        </translation>
        <extra-one>Preview: %n value</extra-one>
        <extra-other>Preview: %n values</extra-other>
    </message>
    <message id="edit.nameExpected">
        <source>Expected letters, digits and _, with no digit or __ in front.</source>
        <translation>应由英文字母、数字和 _ 组成，且不能以数字或 __ 开头。</translation>
    </message>
    <message id="edit.nameTaken">
        <source>Another variable has this name.</source>
        <translation>已有同名变量。</translation>
    </message>
    <message id="edit.nameHelp">
        <source>Written as %1. Its uses follow a new name.</source>
        <translation>引用方式为 %1。重命名后，各处引用会随之更新。</translation>
    </message>
    <message id="edit.rename">
        <source>Rename “%1”</source>
        <translation>重命名“%1”</translation>
    </message>
    <message id="edit.layout">
        <source>Layout</source>
        <translation>布局</translation>
    </message>
    <message id="edit.usedBy" numerus="yes">
        <source>%n parts use it: %1</source>
        <translation>
            <numerusform>有 %n 处使用它：%1</numerusform>
        </translation>
        <extra-one>%n part uses it: %1</extra-one>
        <extra-other>%n parts use it: %1</extra-other>
    </message>
    <message id="edit.editVariables">
        <source>Edit variables</source>
        <translation>编辑变量</translation>
    </message>
    <message id="edit.addVariable">
        <source>Add variable</source>
        <translation>添加变量</translation>
    </message>
    <message id="edit.restoreNumber">
        <source>Restore version %1</source>
        <translation>还原到版本 %1</translation>
    </message>
    <message id="edit.restoreOverDraft">
        <source>It is saved at once as a new version, and takes the place of your unsaved changes. Undo brings those back.</source>
        <translation>它将立即保存为新版本，并取代您未保存的更改。可通过撤销找回这些更改。</translation>
    </message>
    <message id="edit.restoreEffect">
        <source>It is saved at once as a new version. The versions in between stay.</source>
        <translation>它将立即保存为新版本。中间的各版本会保留。</translation>
    </message>
    <message id="edit.restore">
        <source>Restore</source>
        <translation>还原</translation>
    </message>
    <message id="edit.compareTitle">
        <source>Compare versions</source>
        <translation>比较版本</translation>
    </message>
    <message id="edit.from">
        <source>From</source>
        <translation>从</translation>
    </message>
    <message id="edit.to">
        <source>To</source>
        <translation>到</translation>
    </message>
    <message id="edit.between">
        <source>From version %1 to %2</source>
        <translation>从版本 %1 到 %2</translation>
    </message>
    <message id="edit.compare">
        <source>Compare</source>
        <translation>比较</translation>
    </message>
    <message id="edit.compareNumber">
        <source>Compare version %1</source>
        <translation>比较版本 %1</translation>
    </message>
    <message id="edit.version">
        <source>Version</source>
        <translation>版本</translation>
    </message>
    <message id="edit.savedAt">
        <source>Saved</source>
        <translation>保存时间</translation>
    </message>
    <message id="edit.savedBy">
        <source>By</source>
        <translation>保存人</translation>
    </message>
    <message id="edit.versions">
        <source>Versions</source>
        <translation>版本</translation>
    </message>
    <message id="edit.older">
        <source>Show older ones</source>
        <translation>显示更早的版本</translation>
    </message>
    <message id="edit.startWith">
        <source>Begin with</source>
        <translation>创建方式</translation>
    </message>
    <message id="edit.startEmpty">
        <source>An empty dashboard</source>
        <translation>空白仪表板</translation>
    </message>
    <message id="edit.startEmptyAbout">
        <source>You add the panels in the editor.</source>
        <translation>在编辑器中自行添加面板。</translation>
    </message>
    <message id="edit.startQuestion">
        <source>A question</source>
        <translation>提问</translation>
    </message>
    <message id="edit.startQuestionAbout">
        <source>Panels are made of the metrics that your source has.</source>
        <translation>根据数据源现有的指标生成面板。</translation>
    </message>
    <message id="edit.startHost">
        <source>Linux host</source>
        <translation>Linux 主机</translation>
    </message>
    <message id="edit.startHostAbout">
        <source>Template for a Prometheus that scrapes node exporters.</source>
        <translation>适用于抓取 node exporter 的 Prometheus 的模板。</translation>
    </message>
    <message id="edit.startPrometheus">
        <source>Prometheus server</source>
        <translation>Prometheus 服务器</translation>
    </message>
    <message id="edit.startPrometheusAbout">
        <source>Template for a Prometheus that scrapes itself.</source>
        <translation>适用于抓取自身指标的 Prometheus 的模板。</translation>
    </message>
    <message id="edit.startCluster">
        <source>Nodes of this cluster</source>
        <translation>本集群的节点</translation>
    </message>
    <message id="edit.startClusterAbout">
        <source>Template that needs no data source.</source>
        <translation>无需数据源的模板。</translation>
    </message>
    <message id="edit.timeField">
        <source>Field of the time</source>
        <translation>时间字段</translation>
    </message>
    <message id="edit.endField">
        <source>Field of the end</source>
        <translation>结束时间字段</translation>
    </message>
    <message id="edit.textField">
        <source>Field of the text</source>
        <translation>文本字段</translation>
    </message>
    <message id="edit.tagsField">
        <source>Field of the tags</source>
        <translation>标记字段</translation>
    </message>
    <message id="edit.notInLinks">
        <source>Leave it out of links</source>
        <translation>不写入链接</translation>
    </message>
    <message id="edit.fixedValues">
        <source>Fixed values</source>
        <translation>固定值</translation>
    </message>
    <message id="edit.addValue">
        <source>Add value</source>
        <translation>添加值</translation>
    </message>
    <message id="edit.fixedStand">
        <source>Fixed values stand</source>
        <translation>固定值的位置</translation>
    </message>
    <message id="edit.first">
        <source>First</source>
        <translation>最前</translation>
    </message>
    <message id="edit.last">
        <source>Last</source>
        <translation>最后</translation>
    </message>
    <message id="edit.sortedIn">
        <source>In order among the others</source>
        <translation>与其他值一起排序</translation>
    </message>
    <message id="edit.writtenAs">
        <source>Written as</source>
        <translation>书写格式</translation>
    </message>
    <message id="edit.rangeChoices">
        <source>Time ranges to choose from</source>
        <translation>可选的时间范围</translation>
    </message>
    <message id="edit.addRange">
        <source>Add time range</source>
        <translation>添加时间范围</translation>
    </message>
    <message id="login.documentTitle">
        <source>Sign in – Metrics Dashboard</source>
        <translation>登录 – Metrics Dashboard</translation>
    </message>
    <message id="login.title">
        <source>Sign in</source>
        <translation>登录</translation>
    </message>
    <message id="login.titleOf">
        <source>Sign in to %1</source>
        <translation>登录 %1</translation>
    </message>
    <message id="login.user">
        <source>User name or e-mail</source>
        <translation>用户名或邮箱</translation>
    </message>
    <message id="login.password">
        <source>Password</source>
        <translation>密码</translation>
    </message>
    <message id="login.submit">
        <source>Sign in</source>
        <translation>登录</translation>
    </message>
    <message id="login.userMissing">
        <source>Type your user name or e-mail address.</source>
        <translation>请输入用户名或邮箱地址。</translation>
    </message>
    <message id="login.passwordMissing">
        <source>Type your password.</source>
        <translation>请输入密码。</translation>
    </message>
    <message id="login.notSignedIn">
        <source>Not signed in.</source>
        <translation>登录失败。</translation>
    </message>
    <message id="login.codeUsed">
        <source>This sign-in link does not work any more. Sign in with your password, or make another link.</source>
        <translation>此登录链接已失效。请使用密码登录，或重新生成链接。</translation>
    </message>
    <message id="login.wrong">
        <source>User name and password do not fit together.</source>
        <translation>用户名或密码错误。</translation>
    </message>
    <message id="login.disabled">
        <source>Signing in with a password is switched off here.</source>
        <translation>此处已禁用密码登录。</translation>
    </message>
    <message id="login.throttled">
        <source>Too many tries. Wait a moment, then try again.</source>
        <translation>尝试次数过多。请稍后重试。</translation>
    </message>
    <message id="login.throttledFor">
        <source>Too many tries. Wait %1 s, then try again.</source>
        <translation>尝试次数过多。请等待 %1 秒后重试。</translation>
    </message>
    <message id="login.noDatabase">
        <source>The node cannot reach its database. Try again in a moment.</source>
        <translation>节点无法连接数据库。请稍后重试。</translation>
    </message>
    <message id="login.unreachable">
        <source>No node answers. Try again in a moment.</source>
        <translation>没有节点响应。请稍后重试。</translation>
    </message>
    <message id="login.broken">
        <source>Something failed in the node. Try again.</source>
        <translation>节点内部出错。请重试。</translation>
    </message>
    <message id="login.forgotten">
        <source>Forgotten the password? An administrator can set a new one.</source>
        <translation>忘记密码？可请管理员设置新密码。</translation>
    </message>
    <message id="login.stateUp">
        <source>This node is up, sign-in works</source>
        <translation>本节点在线，可以登录</translation>
    </message>
    <message id="login.stateNodes">
        <source>%1 of %2 nodes are up, sign-in works</source>
        <translation>%1/%2 个节点在线，可以登录</translation>
    </message>
    <message id="login.stateAsking">
        <source>Asking the node</source>
        <translation>正在查询节点状态</translation>
    </message>
    <message id="login.stateAway">
        <source>No node answers</source>
        <translation>没有节点响应</translation>
    </message>
    <message id="login.stateNoDatabase">
        <source>The node waits for its database</source>
        <translation>节点正在等待数据库</translation>
    </message>
    <message id="reset.forgotten">
        <source>Forgot your password?</source>
        <translation>忘记密码？</translation>
    </message>
    <message id="reset.send">
        <source>Send a link</source>
        <translation>发送链接</translation>
    </message>
    <message id="reset.underWay">
        <source>Asked for.</source>
        <translation>已提交请求。</translation>
    </message>
    <message id="reset.sent">
        <source>If there is such a user with an e-mail address, a link is on its way. It works for 20 minutes.</source>
        <translation>如果该用户存在且设有邮箱地址，链接即会发出，20 分钟内有效。</translation>
    </message>
    <message id="reset.back">
        <source>Back to sign-in</source>
        <translation>返回登录</translation>
    </message>
    <message id="reset.title">
        <source>Choose a new password</source>
        <translation>设置新密码</translation>
    </message>
    <message id="reset.help">
        <source>All browsers are signed out when the password changes.</source>
        <translation>密码更改后，所有浏览器都将退出登录。</translation>
    </message>
    <message id="reset.done">
        <source>Sign in with it.</source>
        <translation>请使用新密码登录。</translation>
    </message>
    <message id="reset.unchanged">
        <source>Not changed.</source>
        <translation>未更改。</translation>
    </message>
    <message id="reset.expired">
        <source>This link does not work any more.</source>
        <translation>此链接已失效。</translation>
    </message>
    <message id="reset.again">
        <source>Ask for a new link</source>
        <translation>获取新链接</translation>
    </message>
    <message id="invitation.title">
        <source>Accept the invitation</source>
        <translation>接受邀请</translation>
    </message>
    <message id="invitation.by">
        <source>%1 invites you.</source>
        <translation>%1 邀请您加入。</translation>
    </message>
    <message id="invitation.name">
        <source>Your name</source>
        <translation>您的姓名</translation>
    </message>
    <message id="invitation.login">
        <source>User name</source>
        <translation>用户名</translation>
    </message>
    <message id="invitation.accept">
        <source>Accept and sign in</source>
        <translation>接受并登录</translation>
    </message>
    <message id="invitation.notOpen">
        <source>Not open.</source>
        <translation>无法打开邀请。</translation>
    </message>
    <message id="invitation.notAccepted">
        <source>Not accepted.</source>
        <translation>未能接受邀请。</translation>
    </message>
    <message id="invitation.gone">
        <source>This invitation does not work any more. Ask who sent it for another.</source>
        <translation>此邀请已失效。请联系邀请人重新发送。</translation>
    </message>
    <message id="start.title">
        <source>First steps</source>
        <extracomment>heading over what a new installation needs next</extracomment>
        <translation>快速上手</translation>
    </message>
    <message id="start.hide">
        <source>Hide</source>
        <translation>隐藏</translation>
    </message>
    <message id="start.look">
        <source>See it work</source>
        <translation>看看效果</translation>
    </message>
    <message id="start.lookText">
        <source>This server measures itself: live figures, with no other program.</source>
        <translation>此服务器会监测自身：无需其他程序即可看到实时数据。</translation>
    </message>
    <message id="start.lookDo">
        <source>Open “This cluster”</source>
        <translation>打开“This cluster”</translation>
    </message>
    <message id="start.connect">
        <source>Connect your data</source>
        <translation>接入数据</translation>
    </message>
    <message id="start.connectText">
        <source>Say where your Prometheus, Loki, database or other source answers. The address is tested at once.</source>
        <translation>填写 Prometheus、Loki、数据库或其他数据源的地址，系统会立即测试。</translation>
    </message>
    <message id="start.bring">
        <source>Bring your dashboards</source>
        <translation>迁入仪表板</translation>
    </message>
    <message id="start.bringText">
        <source>Import the JSON of dashboards that you have. You see beforehand what will be missing.</source>
        <translation>导入现有仪表板的 JSON。导入前即可看到会缺少什么。</translation>
    </message>
    <message id="start.bringDo">
        <source>Import a dashboard</source>
        <translation>导入仪表板</translation>
    </message>
    <message id="home.attention">
        <source>Needs attention</source>
        <translation>需要关注</translation>
    </message>
    <message id="home.quiet">
        <source>Nothing needs attention.</source>
        <translation>没有需要关注的事项。</translation>
    </message>
    <message id="home.sourceDown">
        <source>Data source “%1” does not work</source>
        <translation>数据源“%1”不可用</translation>
    </message>
    <message id="home.firing" numerus="yes">
        <source>%n alert rule(s) firing</source>
        <translation>
            <numerusform>%n 条告警规则正在触发</numerusform>
        </translation>
        <extra-one>%n alert rule is firing</extra-one>
        <extra-other>%n alert rules are firing</extra-other>
    </message>
    <message id="home.nodesGone">
        <source>The other nodes do the work. Look at why one is gone.</source>
        <translation>其他节点已接手工作。请排查节点失联的原因。</translation>
    </message>
    <message id="home.recent">
        <source>Recent dashboards</source>
        <translation>最近访问的仪表板</translation>
    </message>
    <message id="home.dashboards">
        <source>Dashboards</source>
        <translation>仪表板</translation>
    </message>
    <message id="home.all">
        <source>All dashboards</source>
        <translation>所有仪表板</translation>
    </message>
    <message id="home.opened">
        <source>You opened</source>
        <translation>上次打开</translation>
    </message>
    <message id="home.starred">
        <source>Starred</source>
        <translation>已收藏</translation>
    </message>
    <message id="home.noStars">
        <source>Star a dashboard to find it here.</source>
        <translation>收藏的仪表板会显示在这里。</translation>
    </message>
    <message id="home.none">
        <source>No dashboards yet</source>
        <translation>还没有仪表板</translation>
    </message>
    <message id="home.noneEditor">
        <source>Import one from a file, or add a data source first.</source>
        <translation>可从文件导入，或先添加数据源。</translation>
    </message>
    <message id="home.noneViewer">
        <source>Nobody has made one that you may see.</source>
        <translation>还没有您有权查看的仪表板。</translation>
    </message>
    <message id="browse.root">
        <source>Dashboards</source>
        <translation>仪表板</translation>
    </message>
    <message id="browse.folders">
        <source>Folders</source>
        <translation>文件夹</translation>
    </message>
    <message id="browse.crumbs">
        <source>Where this is</source>
        <translation>当前位置</translation>
    </message>
    <message id="browse.import">
        <source>Import</source>
        <translation>导入</translation>
    </message>
    <message id="browse.newFolder">
        <source>New folder</source>
        <translation>新建文件夹</translation>
    </message>
    <message id="browse.create">
        <source>Create folder</source>
        <translation>创建文件夹</translation>
    </message>
    <message id="browse.created">
        <source>Created %1</source>
        <translation>已创建 %1</translation>
    </message>
    <message id="browse.folderMenu">
        <source>More for this folder</source>
        <translation>此文件夹的更多操作</translation>
    </message>
    <message id="browse.rename">
        <source>Rename…</source>
        <translation>重命名…</translation>
    </message>
    <message id="browse.renameTitle">
        <source>Rename folder</source>
        <translation>重命名文件夹</translation>
    </message>
    <message id="browse.renameAct">
        <source>Rename</source>
        <translation>重命名</translation>
    </message>
    <message id="browse.renamed">
        <source>Renamed to %1</source>
        <translation>已重命名为 %1</translation>
    </message>
    <message id="browse.nameMissing">
        <source>A folder needs a name.</source>
        <translation>请输入文件夹名称。</translation>
    </message>
    <message id="browse.move">
        <source>Move…</source>
        <translation>移动…</translation>
    </message>
    <message id="browse.moveTitle" numerus="yes">
        <source>Move %n items</source>
        <translation>
            <numerusform>移动 %n 项</numerusform>
        </translation>
        <extra-one>Move %n item</extra-one>
        <extra-other>Move %n items</extra-other>
    </message>
    <message id="browse.moveFolder">
        <source>Move %1</source>
        <translation>移动 %1</translation>
    </message>
    <message id="browse.moveTo">
        <source>To: %1</source>
        <translation>目标位置：%1</translation>
    </message>
    <message id="browse.moveHere">
        <source>Move here</source>
        <translation>移到此处</translation>
    </message>
    <message id="browse.moveMessage">
        <source>Moved to %1</source>
        <translation>已移到 %1</translation>
    </message>
    <message id="browse.moved" numerus="yes">
        <source>Moved %n items to %1</source>
        <translation>
            <numerusform>已将 %n 项移到 %1</numerusform>
        </translation>
        <extra-one>Moved %n item to %1</extra-one>
        <extra-other>Moved %n items to %1</extra-other>
    </message>
    <message id="browse.delete">
        <source>Delete</source>
        <translation>删除</translation>
    </message>
    <message id="browse.deleteAsk">
        <source>Delete…</source>
        <translation>删除…</translation>
    </message>
    <message id="browse.deleteFolder">
        <source>Delete folder…</source>
        <translation>删除文件夹…</translation>
    </message>
    <message id="browse.deleteFolderTitle">
        <source>Delete folder %1</source>
        <translation>删除文件夹 %1</translation>
    </message>
    <message id="browse.deleteTitle" numerus="yes">
        <source>Delete %n items</source>
        <translation>
            <numerusform>删除 %n 项</numerusform>
        </translation>
        <extra-one>Delete %n item</extra-one>
        <extra-other>Delete %n items</extra-other>
    </message>
    <message id="browse.deleteEffect">
        <source>Dashboards are deleted for everybody. They can be restored for 30 days.</source>
        <oldsource>Dashboards and their versions are deleted for everybody.</oldsource>
        <translation>仪表板将被删除，对所有人生效。30 天内可以还原。</translation>
    </message>
    <message id="browse.deleteEffectFolders">
        <source>Everything inside the folders is deleted too, for everybody.</source>
        <translation>文件夹中的所有内容也将被删除，对所有人生效。</translation>
    </message>
    <message id="browse.deleted" numerus="yes">
        <source>Deleted %n items</source>
        <translation>
            <numerusform>已删除 %n 项</numerusform>
        </translation>
        <extra-one>Deleted %n item</extra-one>
        <extra-other>Deleted %n items</extra-other>
    </message>
    <message id="browse.someFailed" numerus="yes">
        <source>%n were left as they are, first %1. %2</source>
        <translation>
            <numerusform>有 %n 项未能处理，第一项是 %1。%2</numerusform>
        </translation>
        <extra-one>%n was left as it is: %1. %2</extra-one>
        <extra-other>%n were left as they are, first %1. %2</extra-other>
    </message>
    <message id="browse.bulk">
        <source>Actions for the selected</source>
        <translation>对所选项的操作</translation>
    </message>
    <message id="browse.selected" numerus="yes">
        <source>%n selected</source>
        <translation>
            <numerusform>已选 %n 项</numerusform>
        </translation>
        <extra-one>%n selected</extra-one>
        <extra-other>%n selected</extra-other>
    </message>
    <message id="browse.unselect">
        <source>Select none</source>
        <translation>取消选择</translation>
    </message>
    <message id="browse.search">
        <source>Search here</source>
        <translation>在此搜索</translation>
    </message>
    <message id="browse.searchAll">
        <source>Search all dashboards</source>
        <translation>搜索所有仪表板</translation>
    </message>
    <message id="browse.searchIn">
        <source>Search in %1</source>
        <translation>在 %1 中搜索</translation>
    </message>
    <message id="browse.clear">
        <source>Clear the search</source>
        <translation>清除搜索</translation>
    </message>
    <message id="browse.clearFilter">
        <source>Show everything</source>
        <translation>显示全部</translation>
    </message>
    <message id="browse.noneFound">
        <source>Nothing found</source>
        <translation>未找到任何内容</translation>
    </message>
    <message id="browse.noneFoundDo">
        <source>No title or tag fits. Type less, or take a filter away.</source>
        <translation>没有匹配的标题或标记。请减少关键词或移除筛选条件。</translation>
    </message>
    <message id="browse.emptyFolder">
        <source>This folder is empty</source>
        <translation>此文件夹是空的</translation>
    </message>
    <message id="browse.said" numerus="yes">
        <source>%1, %n items</source>
        <translation>
            <numerusform>%1，%n 项</numerusform>
        </translation>
        <extra-one>%1, %n item</extra-one>
        <extra-other>%1, %n items</extra-other>
    </message>
    <message id="newDashboard.title">
        <source>New dashboard</source>
        <translation>新建仪表板</translation>
    </message>
    <message id="newDashboard.about">
        <source>Name and place</source>
        <translation>名称和位置</translation>
    </message>
    <message id="newDashboard.create">
        <source>Create dashboard</source>
        <translation>创建仪表板</translation>
    </message>
    <message id="newDashboard.failed">
        <source>Not created.</source>
        <translation>创建失败。</translation>
    </message>
    <message id="newDashboard.panels">
        <source>It begins with the panel that you brought.</source>
        <translation>新仪表板将包含您带来的面板。</translation>
    </message>
    <message id="newDashboard.notPermitted">
        <source>Making dashboards takes the role Editor.</source>
        <translation>创建仪表板需要“编辑者”角色。</translation>
    </message>
    <message id="datasources.add">
        <source>Add data source</source>
        <translation>添加数据源</translation>
    </message>
    <message id="datasources.addTest">
        <source>Add and test</source>
        <translation>添加并测试</translation>
    </message>
    <message id="datasources.saveTest">
        <source>Save and test</source>
        <translation>保存并测试</translation>
    </message>
    <message id="datasources.saved">
        <source>Saved %1</source>
        <translation>已保存 %1</translation>
    </message>
    <message id="datasources.test">
        <source>Test</source>
        <translation>测试</translation>
    </message>
    <message id="datasources.kind">
        <source>Kind</source>
        <translation>类型</translation>
    </message>
    <message id="datasources.url">
        <source>Address</source>
        <translation>地址</translation>
    </message>
    <message id="datasources.urlHelp">
        <source>As the node reaches it, not your browser.</source>
        <translation>节点访问它所用的地址，而非浏览器所用的地址。</translation>
    </message>
    <message id="datasources.urlExpected">
        <source>Expected an address like http://localhost:9090.</source>
        <translation>应为地址，例如 http://localhost:9090。</translation>
    </message>
    <message id="datasources.origin">
        <source>Origin</source>
        <translation>来源</translation>
    </message>
    <message id="datasources.fromFile">
        <source>Provisioning file</source>
        <translation>预配文件</translation>
    </message>
    <message id="datasources.byHand">
        <source>Made here</source>
        <translation>在此创建</translation>
    </message>
    <message id="datasources.default">
        <source>Default</source>
        <translation>默认</translation>
    </message>
    <message id="datasources.isDefault">
        <source>Use it where a panel names no data source</source>
        <translation>面板未指定数据源时使用它</translation>
    </message>
    <message id="datasources.noneDo">
        <source>A data source tells where the data of dashboards comes from.</source>
        <translation>数据源指明仪表板的数据从哪里来。</translation>
    </message>
    <message id="datasources.connection">
        <source>Connection</source>
        <translation>连接</translation>
    </message>
    <message id="datasources.credentials">
        <source>Credentials</source>
        <translation>凭据</translation>
    </message>
    <message id="datasources.basicAuth">
        <source>Sign in with user name and password</source>
        <translation>使用用户名和密码登录</translation>
    </message>
    <message id="datasources.passwordKept">
        <source>A password is stored. Leave this empty to keep it.</source>
        <translation>已保存密码。留空则保持不变。</translation>
    </message>
    <message id="datasources.skipTls">
        <source>Accept any certificate</source>
        <translation>接受任何证书</translation>
    </message>
    <message id="datasources.queries">
        <source>Queries</source>
        <translation>查询</translation>
    </message>
    <message id="datasources.language">
        <source>Query language</source>
        <translation>查询语言</translation>
    </message>
    <message id="datasources.database">
        <source>Database</source>
        <translation>数据库</translation>
    </message>
    <message id="datasources.organization">
        <source>Organisation</source>
        <translation>组织</translation>
    </message>
    <message id="datasources.bucket">
        <source>Default bucket</source>
        <extracomment>where InfluxDB 2 keeps series</extracomment>
        <translation>默认存储桶</translation>
    </message>
    <message id="datasources.token">
        <source>Token</source>
        <translation>令牌</translation>
    </message>
    <message id="datasources.tokenKept">
        <source>A token is stored. Leave this empty to keep it.</source>
        <translation>已保存令牌。留空则保持不变。</translation>
    </message>
    <message id="datasources.valueKept">
        <source>Stored. Leave this empty to keep it.</source>
        <translation>已保存。留空则保持不变。</translation>
    </message>
    <message id="datasources.again">
        <source>The address leads to another server: enter this again.</source>
        <translation>地址已指向另一台服务器，请重新输入此项。</translation>
    </message>
    <message id="datasources.header">
        <source>Header</source>
        <translation>请求头</translation>
    </message>
    <message id="datasources.headerValue">
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message id="datasources.headerExpected">
        <source>Expected the name of a header, such as X-Scope-OrgID.</source>
        <translation>应为请求头名称，例如 X-Scope-OrgID。</translation>
    </message>
    <message id="datasources.addHeader">
        <source>Add a header</source>
        <translation>添加请求头</translation>
    </message>
    <message id="datasources.removeHeader">
        <source>Remove the header %1</source>
        <translation>移除请求头 %1</translation>
    </message>
    <message id="datasources.bearer">
        <source>Bearer token</source>
        <translation>Bearer 令牌</translation>
    </message>
    <message id="datasources.addBearer">
        <source>Add a bearer token</source>
        <translation>添加 Bearer 令牌</translation>
    </message>
    <message id="datasources.withCa">
        <source>Trust a certificate authority of your own</source>
        <translation>信任自有的证书颁发机构</translation>
    </message>
    <message id="datasources.caCertificate">
        <source>CA certificate</source>
        <translation>CA 证书</translation>
    </message>
    <message id="datasources.withClient">
        <source>Show a client certificate</source>
        <translation>提供客户端证书</translation>
    </message>
    <message id="datasources.clientCertificate">
        <source>Client certificate</source>
        <translation>客户端证书</translation>
    </message>
    <message id="datasources.clientKey">
        <source>Client key</source>
        <translation>客户端私钥</translation>
    </message>
    <message id="datasources.serverName">
        <source>Host in the server&apos;s certificate, if it is another</source>
        <translation>服务器证书中的主机名（如与地址不同）</translation>
    </message>
    <message id="datasources.pemExpected">
        <source>Expected PEM text, which has a line that starts with -----BEGIN.</source>
        <translation>应为 PEM 文本，其中有一行以 -----BEGIN 开头。</translation>
    </message>
    <message id="datasources.interval">
        <source>Scrape interval</source>
        <translation>抓取间隔</translation>
    </message>
    <message id="datasources.intervalHelp">
        <source>How often the values are collected. The smallest step of a query.</source>
        <translation>采集数据的频率，也是查询的最小步长。</translation>
    </message>
    <message id="datasources.intervalExpected">
        <source>Expected a duration like 15s or 1m.</source>
        <translation>应为时长，例如 15s 或 1m。</translation>
    </message>
    <message id="datasources.method">
        <source>Method</source>
        <translation>请求方法</translation>
    </message>
    <message id="datasources.methodHelp">
        <source>POST takes longer queries.</source>
        <translation>POST 支持更长的查询。</translation>
    </message>
    <message id="datasources.mend">
        <source>Some fields need another value.</source>
        <translation>部分字段的值需要修改。</translation>
    </message>
    <message id="datasources.works">
        <source>It answers.</source>
        <translation>数据源有响应。</translation>
    </message>
    <message id="datasources.worksWord">
        <source>Works.</source>
        <translation>可用。</translation>
    </message>
    <message id="datasources.failsWord">
        <source>Does not work.</source>
        <translation>不可用。</translation>
    </message>
    <message id="datasources.readOnlyWord">
        <source>Read only.</source>
        <translation>只读。</translation>
    </message>
    <message id="datasources.readOnly">
        <source>A provisioning file keeps this data source. Change it there.</source>
        <translation>此数据源由预配文件管理，请在该文件中修改。</translation>
    </message>
    <message id="datasources.unknownKind">
        <source>This release cannot ask data sources of this kind.</source>
        <translation>当前版本无法查询此类型的数据源。</translation>
    </message>
    <message id="datasources.deleteAsk">
        <source>Delete…</source>
        <translation>删除…</translation>
    </message>
    <message id="datasources.deleteTitle">
        <source>Delete %1</source>
        <translation>删除 %1</translation>
    </message>
    <message id="datasources.deleteEffect">
        <source>Panels that ask it will show an error. The data itself stays where it is.</source>
        <translation>查询它的面板将显示错误。数据本身不受影响。</translation>
    </message>
    <message id="datasources.deleted">
        <source>Deleted %1</source>
        <translation>已删除 %1</translation>
    </message>
    <message id="kind.prometheus">
        <source>Metrics by PromQL; also servers that speak it</source>
        <translation>通过 PromQL 查询指标，也支持兼容的服务器</translation>
    </message>
    <message id="kind.loki">
        <source>Logs by LogQL</source>
        <translation>通过 LogQL 查询日志</translation>
    </message>
    <message id="kind.influxdb">
        <source>Series by InfluxQL or Flux</source>
        <translation>通过 InfluxQL 或 Flux 查询序列</translation>
    </message>
    <message id="kind.testdata">
        <source>Made-up data, to try panels</source>
        <translation>模拟数据，用于试用面板</translation>
    </message>
    <message id="preferences.here">
        <source>In this browser</source>
        <translation>仅限此浏览器</translation>
    </message>
    <message id="preferences.everywhere">
        <source>Wherever you sign in</source>
        <translation>所有登录位置</translation>
    </message>
    <message id="preferences.density">
        <source>Lists</source>
        <translation>列表</translation>
    </message>
    <message id="preferences.densityHelp">
        <source>Dashboards are always compact.</source>
        <translation>仪表板始终是紧凑的。</translation>
    </message>
    <message id="preferences.comfortable">
        <source>Comfortable</source>
        <translation>宽松</translation>
    </message>
    <message id="preferences.compact">
        <source>Compact</source>
        <translation>紧凑</translation>
    </message>
    <message id="preferences.theme">
        <source>Theme of a new browser</source>
        <translation>新浏览器的主题</translation>
    </message>
    <message id="preferences.themeHelp">
        <source>A choice made in a browser wins there.</source>
        <translation>在某个浏览器中另行选择后，以该选择为准。</translation>
    </message>
    <message id="preferences.zone">
        <source>Time zone</source>
        <translation>时区</translation>
    </message>
    <message id="preferences.zoneBrowser">
        <source>As the browser</source>
        <translation>跟随浏览器</translation>
    </message>
    <message id="preferences.week">
        <source>First day of the week</source>
        <translation>每周第一天</translation>
    </message>
    <message id="preferences.weekDefault">
        <source>Default (Monday)</source>
        <translation>默认（星期一）</translation>
    </message>
    <message id="preferences.monday">
        <source>Monday</source>
        <translation>星期一</translation>
    </message>
    <message id="preferences.saturday">
        <source>Saturday</source>
        <translation>星期六</translation>
    </message>
    <message id="preferences.sunday">
        <source>Sunday</source>
        <translation>星期日</translation>
    </message>
    <message id="preferences.home">
        <source>Home</source>
        <translation>首页</translation>
    </message>
    <message id="preferences.language">
        <source>Language</source>
        <translation>语言</translation>
    </message>
    <message id="preferences.languageHelp">
        <source>Of pages and e-mails. What people wrote, such as titles of dashboards, stays as it is.</source>
        <oldsource>More languages come in a later release.</oldsource>
        <translation>用于页面和邮件。用户撰写的内容（如仪表板标题）保持原样。</translation>
    </message>
    <message id="preferences.save">
        <source>Save</source>
        <translation>保存</translation>
    </message>
    <message id="preferences.saved">
        <source>Preferences saved</source>
        <translation>偏好设置已保存</translation>
    </message>
    <message id="password.old">
        <source>Present password</source>
        <translation>当前密码</translation>
    </message>
    <message id="password.new">
        <source>New password</source>
        <translation>新密码</translation>
    </message>
    <message id="password.help">
        <source>Your other sessions end when the password changes.</source>
        <translation>密码更改后，您的其他会话将结束。</translation>
    </message>
    <message id="password.change">
        <source>Change password</source>
        <translation>更改密码</translation>
    </message>
    <message id="password.changed">
        <source>Password changed</source>
        <translation>密码已更改</translation>
    </message>
    <message id="password.wrongOld">
        <source>This is not your present password.</source>
        <translation>当前密码不正确。</translation>
    </message>
    <message id="sessions.device">
        <source>Device</source>
        <translation>设备</translation>
    </message>
    <message id="sessions.browserOn">
        <source>%1 on %2</source>
        <translation>%2 上的 %1</translation>
    </message>
    <message id="sessions.unknownDevice">
        <source>Unknown device</source>
        <translation>未知设备</translation>
    </message>
    <message id="sessions.this">
        <source>This one</source>
        <translation>当前会话</translation>
    </message>
    <message id="sessions.address">
        <source>Address</source>
        <translation>地址</translation>
    </message>
    <message id="sessions.seen">
        <source>Seen</source>
        <translation>最近活动</translation>
    </message>
    <message id="sessions.created">
        <source>Signed in</source>
        <translation>登录时间</translation>
    </message>
    <message id="sessions.end">
        <source>End session</source>
        <translation>结束会话</translation>
    </message>
    <message id="sessions.endTitle">
        <source>End the session of %1</source>
        <translation>结束 %1 的会话</translation>
    </message>
    <message id="sessions.endAllTitle" numerus="yes">
        <source>End %n other sessions</source>
        <translation>
            <numerusform>结束其他 %n 个会话</numerusform>
        </translation>
        <extra-one>End %n other session</extra-one>
        <extra-other>End %n other sessions</extra-other>
    </message>
    <message id="sessions.endEffect">
        <source>Whoever uses it must sign in again.</source>
        <translation>其使用者需要重新登录。</translation>
    </message>
    <message id="sessions.endOthers">
        <source>End all others…</source>
        <translation>结束其他所有会话…</translation>
    </message>
    <message id="import.source">
        <source>Source</source>
        <translation>来源</translation>
    </message>
    <message id="import.file">
        <source>File</source>
        <translation>文件</translation>
    </message>
    <message id="import.fileHelp">
        <source>JSON or YAML, classic or schema v2. Or drop a file on this page.</source>
        <translation>JSON 或 YAML，经典格式或 Schema v2。也可将文件拖放到此页面。</translation>
    </message>
    <message id="import.paste">
        <source>Or paste the JSON of a dashboard</source>
        <translation>或粘贴仪表板的 JSON</translation>
    </message>
    <message id="import.notJson">
        <source>This is not JSON: %1</source>
        <translation>这不是 JSON：%1</translation>
    </message>
    <message id="import.notDashboard">
        <source>This is not a dashboard: it has neither panels nor a title.</source>
        <translation>这不是仪表板：既没有面板，也没有标题。</translation>
    </message>
    <message id="import.unreadable">
        <source>This cannot be read: %1</source>
        <translation>无法读取：%1</translation>
    </message>
    <message id="import.tooLarge">
        <source>The file is larger than 16 MiB.</source>
        <translation>文件超过 16 MiB。</translation>
    </message>
    <message id="import.report">
        <source>What will work</source>
        <translation>兼容情况</translation>
    </message>
    <message id="import.allFine" numerus="yes">
        <source>All %n panels and all that they use can be shown.</source>
        <translation>
            <numerusform>全部 %n 个面板及其所用内容均可显示。</numerusform>
        </translation>
        <extra-one>The panel and all that it uses can be shown.</extra-one>
        <extra-other>All %n panels and all that they use can be shown.</extra-other>
    </message>
    <message id="import.panelsLost" numerus="yes">
        <source>%n of %1 panels cannot be drawn; their data is shown as a table.</source>
        <translation>
            <numerusform>%1 个面板中有 %n 个无法绘制，其数据将以表格显示。</numerusform>
        </translation>
        <extra-one>%n of %1 panels cannot be drawn; its data is shown as a table.</extra-one>
        <extra-other>%n of %1 panels cannot be drawn; their data is shown as a table.</extra-other>
    </message>
    <message id="import.partsLost">
        <source>All panels can be drawn, but some parts that they use are left out.</source>
        <translation>所有面板均可绘制，但它们用到的部分内容会被忽略。</translation>
    </message>
    <message id="import.panels">
        <source>Panels</source>
        <translation>面板</translation>
    </message>
    <message id="import.datasources">
        <source>Data sources</source>
        <translation>数据源</translation>
    </message>
    <message id="import.variables">
        <source>Variables</source>
        <translation>变量</translation>
    </message>
    <message id="import.transformations">
        <source>Transformations</source>
        <translation>转换</translation>
    </message>
    <message id="import.unsupported">
        <source>not supported</source>
        <translation>不支持</translation>
    </message>
    <message id="import.target">
        <source>Where it goes</source>
        <translation>导入位置</translation>
    </message>
    <message id="import.title">
        <source>Title</source>
        <translation>标题</translation>
    </message>
    <message id="import.choose">
        <source>Choose a data source</source>
        <translation>选择数据源</translation>
    </message>
    <message id="import.noSource">
        <source>No data source of the kind %1</source>
        <translation>没有 %1 类型的数据源</translation>
    </message>
    <message id="import.sourceLacks" numerus="yes">
        <source>The data source “%1” is not here: %n panel(s) will show no data until another is chosen.</source>
        <translation>
            <numerusform>这里没有数据源“%1”：选择其他数据源之前，%n 个面板将没有数据。</numerusform>
        </translation>
        <extra-one>The data source “%1” is not here: %n panel will show no data until another is chosen.</extra-one>
        <extra-other>The data source “%1” is not here: %n panels will show no data until another is chosen.</extra-other>
    </message>
    <message id="import.encoding">
        <source>The encoding of the file is a code page such as Windows-1252, and it does not tell which. Save it as UTF-8.</source>
        <translation>文件使用了 Windows-1252 之类的代码页编码，但未指明是哪一种。请将其另存为 UTF-8。</translation>
    </message>
    <message id="import.inputMissing">
        <source>Choose a value for %1 first.</source>
        <translation>请先为 %1 选择一个值。</translation>
    </message>
    <message id="import.overwrite">
        <source>Replace the dashboard that is there</source>
        <translation>替换现有的仪表板</translation>
    </message>
    <message id="import.run">
        <source>Import</source>
        <translation>导入</translation>
    </message>
    <message id="import.done">
        <source>Imported %1</source>
        <translation>已导入 %1</translation>
    </message>
    <message id="import.failed">
        <source>Not imported.</source>
        <translation>导入失败。</translation>
    </message>
    <message id="explore.notPermitted">
        <source>Asking data sources freely needs the role Editor. An administrator can grant it.</source>
        <translation>自由查询数据源需要“编辑者”角色，可请管理员授予。</translation>
    </message>
    <message id="explore.source">
        <source>Data source</source>
        <translation>数据源</translation>
    </message>
    <message id="explore.range">
        <source>Time range</source>
        <translation>时间范围</translation>
    </message>
    <message id="explore.custom">
        <source>Own range</source>
        <translation>自定义范围</translation>
    </message>
    <message id="explore.rangeExpected">
        <source>Expected a time like now-6h before the end.</source>
        <translation>应为早于结束时间的时间，例如 now-6h。</translation>
    </message>
    <message id="explore.zoomOut">
        <source>Zoom out</source>
        <translation>缩小</translation>
    </message>
    <message id="explore.query">
        <source>Query</source>
        <translation>查询</translation>
    </message>
    <message id="explore.run">
        <source>Run</source>
        <translation>运行</translation>
    </message>
    <message id="explore.answer">
        <source>Answer</source>
        <translation>结果</translation>
    </message>
    <message id="explore.view">
        <source>Show as</source>
        <translation>显示方式</translation>
    </message>
    <message id="explore.graph">
        <source>Graph</source>
        <translation>图表</translation>
    </message>
    <message id="explore.table">
        <source>Table</source>
        <translation>表格</translation>
    </message>
    <message id="explore.answered" numerus="yes">
        <source>%n series</source>
        <translation>
            <numerusform>%n 个序列</numerusform>
        </translation>
        <extra-one>%n series</extra-one>
        <extra-other>%n series</extra-other>
    </message>
    <message id="explore.ask">
        <source>Ask a data source</source>
        <translation>查询数据源</translation>
    </message>
    <message id="explore.askDo">
        <source>Type a query and run it.</source>
        <translation>输入查询并运行。</translation>
    </message>
    <message id="explore.nothing">
        <source>No data in this range</source>
        <translation>此范围内没有数据</translation>
    </message>
    <message id="explore.nothingDo">
        <source>The query was answered, but without values. Choose a longer range or other labels.</source>
        <translation>查询已返回，但没有值。请选择更长的时间范围或其他标签。</translation>
    </message>
    <message id="explore.addToDashboard">
        <source>Add to dashboard</source>
        <translation>添加到仪表板</translation>
    </message>
    <message id="explore.bars">
        <source>Bars</source>
        <translation>柱形</translation>
    </message>
    <message id="explore.chooseDashboard">
        <source>Choose a dashboard.</source>
        <translation>请选择仪表板。</translation>
    </message>
    <message id="explore.closeThisPane">
        <source>Close this pane</source>
        <translation>关闭此窗格</translation>
    </message>
    <message id="explore.comment">
        <source>Comment</source>
        <translation>备注</translation>
    </message>
    <message id="explore.copyFixed">
        <source>Copy link with fixed time</source>
        <translation>复制固定时间的链接</translation>
    </message>
    <message id="explore.copyLink">
        <source>Copy link</source>
        <translation>复制链接</translation>
    </message>
    <message id="explore.copyShortFixed">
        <source>Copy short link with fixed time</source>
        <translation>复制固定时间的短链接</translation>
    </message>
    <message id="explore.copyShortLink">
        <source>Copy short link</source>
        <translation>复制短链接</translation>
    </message>
    <message id="explore.dashboard">
        <source>Dashboard</source>
        <translation>仪表板</translation>
    </message>
    <message id="explore.delete">
        <source>Delete</source>
        <translation>删除</translation>
    </message>
    <message id="explore.findInLines">
        <source>Find in lines</source>
        <translation>在日志行中查找</translation>
    </message>
    <message id="explore.history">
        <source>History</source>
        <translation>历史记录</translation>
    </message>
    <message id="explore.leftPane">
        <source>Left pane</source>
        <translation>左窗格</translation>
    </message>
    <message id="explore.levelAndLabels">
        <source>Level and labels</source>
        <translation>级别和标签</translation>
    </message>
    <message id="explore.linesOverTime">
        <source>Lines over time</source>
        <translation>日志量趋势</translation>
    </message>
    <message id="explore.linesShown">
        <source>Lines: %1 of %2</source>
        <translation>行数：%1/%2</translation>
    </message>
    <message id="explore.linkBroken">
        <source>The link is incomplete.</source>
        <translation>链接不完整。</translation>
    </message>
    <message id="explore.linkCopied">
        <source>Link copied</source>
        <translation>链接已复制</translation>
    </message>
    <message id="explore.linkExpected">
        <source>Expected JSON in its parameter “%1”.</source>
        <translation>其参数“%1”应为 JSON。</translation>
    </message>
    <message id="explore.newDashboard">
        <source>New dashboard</source>
        <translation>新建仪表板</translation>
    </message>
    <message id="explore.newer">
        <source>Newer</source>
        <translation>较新</translation>
    </message>
    <message id="explore.noQueriesFound">
        <source>No queries found</source>
        <translation>未找到查询</translation>
    </message>
    <message id="explore.off">
        <source>Off</source>
        <translation>关闭</translation>
    </message>
    <message id="explore.older">
        <source>Older</source>
        <translation>较早</translation>
    </message>
    <message id="explore.olderLines">
        <source>Older lines</source>
        <translation>更早的日志行</translation>
    </message>
    <message id="explore.openInEditor">
        <source>Open in the editor</source>
        <translation>在编辑器中打开</translation>
    </message>
    <message id="explore.points">
        <source>Points</source>
        <translation>点</translation>
    </message>
    <message id="explore.queries">
        <source>Queries</source>
        <translation>查询</translation>
    </message>
    <message id="explore.refresh">
        <source>Refresh</source>
        <translation>刷新</translation>
    </message>
    <message id="explore.rightPane">
        <source>Right pane</source>
        <translation>右窗格</translation>
    </message>
    <message id="explore.sameTimeRange">
        <source>Same time range</source>
        <translation>同步时间范围</translation>
    </message>
    <message id="explore.search">
        <source>Search</source>
        <translation>搜索</translation>
    </message>
    <message id="explore.share">
        <source>Share</source>
        <translation>分享</translation>
    </message>
    <message id="explore.split">
        <source>Split</source>
        <translation>分屏</translation>
    </message>
    <message id="explore.stacked">
        <source>Stacked</source>
        <translation>堆叠</translation>
    </message>
    <message id="explore.starred">
        <source>Starred</source>
        <translation>已收藏</translation>
    </message>
    <message id="explore.starredOnly">
        <source>Starred only</source>
        <translation>仅显示收藏</translation>
    </message>
    <message id="explore.style">
        <source>Style</source>
        <translation>样式</translation>
    </message>
    <message id="explore.title">
        <source>Title</source>
        <translation>标题</translation>
    </message>
    <message id="explore.wrapLines">
        <source>Wrap lines</source>
        <translation>自动换行</translation>
    </message>
    <message id="option.absolute">
        <source>Absolute</source>
        <translation>绝对值</translation>
    </message>
    <message id="option.addConnection">
        <source>Add connection</source>
        <translation>添加连线</translation>
    </message>
    <message id="option.addElement">
        <source>Add element</source>
        <translation>添加元素</translation>
    </message>
    <message id="option.addFieldFrom">
        <source>Add field from calculation</source>
        <translation>添加计算字段</translation>
    </message>
    <message id="option.addLayer">
        <source>Add layer</source>
        <translation>添加图层</translation>
    </message>
    <message id="option.addLink">
        <source>Add link</source>
        <translation>添加链接</translation>
    </message>
    <message id="option.addMapping">
        <source>Add mapping</source>
        <translation>添加映射</translation>
    </message>
    <message id="option.addOverride">
        <source>Add override</source>
        <translation>添加覆盖</translation>
    </message>
    <message id="option.addProperty">
        <source>Add property</source>
        <translation>添加属性</translation>
    </message>
    <message id="option.addSeries">
        <source>Add series</source>
        <translation>添加序列</translation>
    </message>
    <message id="option.addThreshold">
        <source>Add threshold</source>
        <translation>添加阈值</translation>
    </message>
    <message id="option.addTransformation">
        <source>Add transformation</source>
        <translation>添加转换</translation>
    </message>
    <message id="option.africa">
        <source>Africa</source>
        <translation>非洲</translation>
    </message>
    <message id="option.after">
        <source>After</source>
        <translation>转换后</translation>
    </message>
    <message id="option.alignment">
        <source>Alignment</source>
        <translation>对齐</translation>
    </message>
    <message id="option.allConditions">
        <source>All conditions</source>
        <translation>所有条件</translation>
    </message>
    <message id="option.allNull">
        <source>All null</source>
        <translation>全为空值</translation>
    </message>
    <message id="option.allSeries">
        <source>All series</source>
        <translation>所有序列</translation>
    </message>
    <message id="option.allZero">
        <source>All zero</source>
        <translation>全为零</translation>
    </message>
    <message id="option.always">
        <source>Always</source>
        <translation>始终</translation>
    </message>
    <message id="option.anyCondition">
        <source>Any condition</source>
        <translation>任一条件</translation>
    </message>
    <message id="option.arcs">
        <source>Arcs</source>
        <translation>圆弧</translation>
    </message>
    <message id="option.areas">
        <source>Areas</source>
        <translation>区域</translation>
    </message>
    <message id="option.arrow">
        <source>Arrow</source>
        <translation>箭头</translation>
    </message>
    <message id="option.asJson">
        <source>As JSON</source>
        <translation>JSON 形式</translation>
    </message>
    <message id="option.asLabels">
        <source>As labels</source>
        <translation>标签形式</translation>
    </message>
    <message id="option.asTable">
        <source>As table</source>
        <translation>表格形式</translation>
    </message>
    <message id="option.australia">
        <source>Australia</source>
        <translation>澳大利亚</translation>
    </message>
    <message id="option.auto">
        <source>Auto</source>
        <translation>自动</translation>
    </message>
    <message id="option.axis">
        <source>Axis</source>
        <translation>坐标轴</translation>
    </message>
    <message id="option.axisLabel">
        <source>Axis label</source>
        <translation>坐标轴标题</translation>
    </message>
    <message id="option.axisPlacement">
        <source>Axis placement</source>
        <translation>坐标轴位置</translation>
    </message>
    <message id="option.axisWidth">
        <source>Axis width</source>
        <translation>坐标轴宽度</translation>
    </message>
    <message id="option.background">
        <source>Background</source>
        <translation>背景</translation>
    </message>
    <message id="option.barWidth">
        <source>Bar width</source>
        <translation>柱宽</translation>
    </message>
    <message id="option.base">
        <source>Base</source>
        <translation>底数</translation>
    </message>
    <message id="option.before">
        <source>Before</source>
        <translation>转换前</translation>
    </message>
    <message id="option.beforeAndAfter">
        <source>Before and after</source>
        <translation>转换前后对比</translation>
    </message>
    <message id="option.belowZero">
        <source>Below zero</source>
        <translation>翻转到零线以下</translation>
    </message>
    <message id="option.blueYellowRed">
        <source>Blue, yellow, red</source>
        <translation>蓝、黄、红</translation>
    </message>
    <message id="option.blues">
        <source>Blues</source>
        <translation>蓝色系</translation>
    </message>
    <message id="option.boolean">
        <source>Boolean</source>
        <translation>布尔值</translation>
    </message>
    <message id="option.borderColour">
        <source>Border colour</source>
        <translation>边框颜色</translation>
    </message>
    <message id="option.borderWidth">
        <source>Border width</source>
        <translation>边框宽度</translation>
    </message>
    <message id="option.bottom">
        <source>Bottom</source>
        <translation>底部</translation>
    </message>
    <message id="option.boundsExpected">
        <source>Expected a number from %1 to %2.</source>
        <translation>应为介于 %1 和 %2 之间的数字。</translation>
    </message>
    <message id="option.bucketCount">
        <source>Bucket count</source>
        <translation>桶数量</translation>
    </message>
    <message id="option.bucketOffset">
        <source>Bucket offset</source>
        <translation>桶偏移</translation>
    </message>
    <message id="option.bucketSize">
        <source>Bucket size</source>
        <translation>桶大小</translation>
    </message>
    <message id="option.buckets">
        <source>Buckets</source>
        <translation>分桶</translation>
    </message>
    <message id="option.calculateFromData">
        <source>Calculate from data</source>
        <translation>根据数据计算</translation>
    </message>
    <message id="option.calculation">
        <source>Calculation</source>
        <translation>计算</translation>
    </message>
    <message id="option.calculations">
        <source>Calculations</source>
        <translation>计算</translation>
    </message>
    <message id="option.candles">
        <source>Candles</source>
        <translation>K 线</translation>
    </message>
    <message id="option.cellType">
        <source>Cell type</source>
        <translation>单元格类型</translation>
    </message>
    <message id="option.cells">
        <source>Cells</source>
        <translation>单元格</translation>
    </message>
    <message id="option.centre">
        <source>Centre</source>
        <translation>居中</translation>
    </message>
    <message id="option.changes">
        <source>Changes</source>
        <translation>变化次数</translation>
    </message>
    <message id="option.circle">
        <source>Circle</source>
        <translation>圆形</translation>
    </message>
    <message id="option.closeField">
        <source>Close field</source>
        <translation>收盘价字段</translation>
    </message>
    <message id="option.cloud">
        <source>Cloud</source>
        <translation>云</translation>
    </message>
    <message id="option.code">
        <source>Code</source>
        <translation>代码</translation>
    </message>
    <message id="option.colour">
        <source>Colour</source>
        <translation>颜色</translation>
    </message>
    <message id="option.colourByChange">
        <source>Colour by change</source>
        <translation>按涨跌着色</translation>
    </message>
    <message id="option.colourField">
        <source>Colour field</source>
        <translation>颜色字段</translation>
    </message>
    <message id="option.colourMode">
        <source>Colour mode</source>
        <translation>颜色模式</translation>
    </message>
    <message id="option.colourOfLeast">
        <source>Colour of the least value</source>
        <translation>最小值的颜色</translation>
    </message>
    <message id="option.colourScheme">
        <source>Colour scheme</source>
        <translation>配色方案</translation>
    </message>
    <message id="option.colourWholeRow">
        <source>Colour the whole row</source>
        <translation>整行着色</translation>
    </message>
    <message id="option.colouredBackground">
        <source>Coloured background</source>
        <translation>彩色背景</translation>
    </message>
    <message id="option.colouredText">
        <source>Coloured text</source>
        <translation>彩色文本</translation>
    </message>
    <message id="option.colours">
        <source>Colours</source>
        <translation>颜色</translation>
    </message>
    <message id="option.columnFilter">
        <source>Column filter</source>
        <translation>列筛选</translation>
    </message>
    <message id="option.columnWidth">
        <source>Column width</source>
        <translation>列宽</translation>
    </message>
    <message id="option.combineSeries">
        <source>Combine series</source>
        <translation>合并序列</translation>
    </message>
    <message id="option.concatenateFields">
        <source>Concatenate fields</source>
        <translation>拼接字段</translation>
    </message>
    <message id="option.connectNullValues">
        <source>Connect null values</source>
        <translation>连接空值</translation>
    </message>
    <message id="option.connections">
        <source>Connections</source>
        <translation>连线</translation>
    </message>
    <message id="option.constant">
        <source>Constant</source>
        <translation>常量</translation>
    </message>
    <message id="option.contains">
        <source>contains</source>
        <translation>包含</translation>
    </message>
    <message id="option.content">
        <source>Content</source>
        <translation>内容</translation>
    </message>
    <message id="option.convertFieldType">
        <source>Convert field type</source>
        <translation>转换字段类型</translation>
    </message>
    <message id="option.coordinates">
        <source>Coordinates</source>
        <translation>坐标</translation>
    </message>
    <message id="option.countries">
        <source>Countries</source>
        <translation>国家和地区</translation>
    </message>
    <message id="option.cross">
        <source>Cross</source>
        <translation>十字形</translation>
    </message>
    <message id="option.cumulative">
        <source>Cumulative</source>
        <translation>累计</translation>
    </message>
    <message id="option.dashed">
        <source>Dashed</source>
        <translation>虚线</translation>
    </message>
    <message id="option.dashedAndAreas">
        <source>Dashed and areas</source>
        <translation>虚线和区域</translation>
    </message>
    <message id="option.dataLinks">
        <source>Data links</source>
        <translation>数据链接</translation>
    </message>
    <message id="option.decimals">
        <source>Decimals</source>
        <translation>小数位数</translation>
    </message>
    <message id="option.decimalsOfAxis">
        <source>Decimals of the axis</source>
        <translation>坐标轴小数位数</translation>
    </message>
    <message id="option.degree">
        <source>Degree</source>
        <translation>次数</translation>
    </message>
    <message id="option.description">
        <source>Description</source>
        <translation>描述</translation>
    </message>
    <message id="option.difference">
        <source>Difference</source>
        <translation>差值</translation>
    </message>
    <message id="option.differenceInPercent">
        <source>Difference in percent</source>
        <translation>百分比差值</translation>
    </message>
    <message id="option.direction">
        <source>Direction</source>
        <translation>方向</translation>
    </message>
    <message id="option.display">
        <source>Display</source>
        <translation>显示</translation>
    </message>
    <message id="option.displayName">
        <source>Display name</source>
        <translation>显示名称</translation>
    </message>
    <message id="option.displayText">
        <source>Display text</source>
        <translation>显示文本</translation>
    </message>
    <message id="option.distance">
        <source>Distance</source>
        <translation>距离</translation>
    </message>
    <message id="option.distinctValues">
        <source>Distinct values</source>
        <translation>去重计数</translation>
    </message>
    <message id="option.diverging">
        <source>Diverging</source>
        <translation>发散色</translation>
    </message>
    <message id="option.doesNotContain">
        <source>does not contain</source>
        <translation>不包含</translation>
    </message>
    <message id="option.donut">
        <source>Donut</source>
        <translation>环形图</translation>
    </message>
    <message id="option.dotted">
        <source>Dotted</source>
        <translation>点线</translation>
    </message>
    <message id="option.drawOtherFields">
        <source>Draw other fields</source>
        <translation>绘制其他字段</translation>
    </message>
    <message id="option.eastAsia">
        <source>East Asia</source>
        <translation>东亚</translation>
    </message>
    <message id="option.elements">
        <source>Elements</source>
        <translation>元素</translation>
    </message>
    <message id="option.ellipse">
        <source>Ellipse</source>
        <translation>椭圆</translation>
    </message>
    <message id="option.error">
        <source>Error</source>
        <translation>错误</translation>
    </message>
    <message id="option.europe">
        <source>Europe</source>
        <translation>欧洲</translation>
    </message>
    <message id="option.exclude">
        <source>Exclude</source>
        <translation>排除</translation>
    </message>
    <message id="option.exponent">
        <source>Exponent</source>
        <translation>指数</translation>
    </message>
    <message id="option.exponential">
        <source>Exponential</source>
        <translation>指数</translation>
    </message>
    <message id="option.extractFields">
        <source>Extract fields</source>
        <translation>提取字段</translation>
    </message>
    <message id="option.falling">
        <source>Falling</source>
        <translation>下跌</translation>
    </message>
    <message id="option.fieldsBy">
        <source>Fields by</source>
        <translation>字段选择方式</translation>
    </message>
    <message id="option.fillDownTo">
        <source>Fill down to</source>
        <translation>向下填充至</translation>
    </message>
    <message id="option.fillOpacity">
        <source>Fill opacity</source>
        <translation>填充不透明度</translation>
    </message>
    <message id="option.filterByQuery">
        <source>Filter by query</source>
        <translation>按查询筛选</translation>
    </message>
    <message id="option.filterFieldsBy">
        <source>Filter fields by name</source>
        <translation>按名称筛选字段</translation>
    </message>
    <message id="option.filterRowsBy">
        <source>Filter rows by value</source>
        <translation>按值筛选行</translation>
    </message>
    <message id="option.findOption">
        <source>Find an option</source>
        <translation>查找选项</translation>
    </message>
    <message id="option.firing">
        <source>Firing</source>
        <translation>告警中</translation>
    </message>
    <message id="option.first">
        <source>First</source>
        <translation>第一个</translation>
    </message>
    <message id="option.firstRows">
        <source>At most the first 100 rows are shown.</source>
        <translation>最多显示前 100 行。</translation>
    </message>
    <message id="option.firstValue">
        <source>First value</source>
        <translation>第一个非空值</translation>
    </message>
    <message id="option.fitToData">
        <source>Fit to data</source>
        <translation>适应数据</translation>
    </message>
    <message id="option.formatText">
        <source>Format text</source>
        <translation>格式化文本</translation>
    </message>
    <message id="option.formatTime">
        <source>Format time</source>
        <translation>格式化时间</translation>
    </message>
    <message id="option.forward">
        <source>Forward</source>
        <translation>正向</translation>
    </message>
    <message id="option.frame">
        <source>Frame</source>
        <translation>数据帧</translation>
    </message>
    <message id="option.framePerSeries">
        <source>A frame per series</source>
        <translation>每个序列一个数据帧</translation>
    </message>
    <message id="option.from">
        <source>From</source>
        <translation>从</translation>
    </message>
    <message id="option.fromThresholds">
        <source>From thresholds</source>
        <translation>按阈值</translation>
    </message>
    <message id="option.gaugeStyle">
        <source>Gauge style</source>
        <translation>仪表样式</translation>
    </message>
    <message id="option.geohash">
        <source>Geohash</source>
        <translation>Geohash</translation>
    </message>
    <message id="option.gradient">
        <source>Gradient</source>
        <translation>渐变</translation>
    </message>
    <message id="option.graph">
        <source>Graph</source>
        <translation>图表</translation>
    </message>
    <message id="option.graphStyles">
        <source>Graph styles</source>
        <translation>图表样式</translation>
    </message>
    <message id="option.greatestSize">
        <source>Greatest size</source>
        <translation>最大尺寸</translation>
    </message>
    <message id="option.greenYellowRed">
        <source>Green, yellow, red</source>
        <translation>绿、黄、红</translation>
    </message>
    <message id="option.greens">
        <source>Greens</source>
        <translation>绿色系</translation>
    </message>
    <message id="option.grid">
        <source>Grid</source>
        <translation>网格</translation>
    </message>
    <message id="option.gridLines">
        <source>Grid lines</source>
        <translation>网格线</translation>
    </message>
    <message id="option.groupToNested">
        <source>Group to nested tables</source>
        <translation>分组为嵌套表格</translation>
    </message>
    <message id="option.groupWidth">
        <source>Group width</source>
        <translation>分组宽度</translation>
    </message>
    <message id="option.groupingLabels">
        <source>Grouping labels</source>
        <translation>分组标签</translation>
    </message>
    <message id="option.groupingToMatrix">
        <source>Grouping to matrix</source>
        <translation>分组为矩阵</translation>
    </message>
    <message id="option.headings">
        <source>Headings</source>
        <translation>标题</translation>
    </message>
    <message id="option.height">
        <source>Height</source>
        <translation>高度</translation>
    </message>
    <message id="option.hideFrom">
        <source>Hide from</source>
        <translation>隐藏不小于此数的值</translation>
    </message>
    <message id="option.hideInDrawing">
        <source>Hide in the drawing</source>
        <translation>在图形中隐藏</translation>
    </message>
    <message id="option.hideInLegend">
        <source>Hide in the legend</source>
        <translation>在图例中隐藏</translation>
    </message>
    <message id="option.hideInTable">
        <source>Hide in the table</source>
        <translation>在表格中隐藏</translation>
    </message>
    <message id="option.hideInTooltip">
        <source>Hide in the tooltip</source>
        <translation>在提示框中隐藏</translation>
    </message>
    <message id="option.hideTimeInfo">
        <source>Hide time info</source>
        <translation>隐藏时间信息</translation>
    </message>
    <message id="option.hideUpTo">
        <source>Hide up to</source>
        <translation>隐藏不大于此数的值</translation>
    </message>
    <message id="option.highField">
        <source>High field</source>
        <translation>最高价字段</translation>
    </message>
    <message id="option.horizontal">
        <source>Horizontal</source>
        <translation>水平</translation>
    </message>
    <message id="option.html">
        <source>HTML</source>
        <translation>HTML</translation>
    </message>
    <message id="option.hue">
        <source>Hue</source>
        <translation>色相</translation>
    </message>
    <message id="option.ignored">
        <source>Ignored</source>
        <translation>忽略</translation>
    </message>
    <message id="option.image">
        <source>Image</source>
        <translation>图片</translation>
    </message>
    <message id="option.importance">
        <source>Importance</source>
        <translation>重要性</translation>
    </message>
    <message id="option.include">
        <source>Include</source>
        <translation>包含</translation>
    </message>
    <message id="option.increase">
        <source>Increase</source>
        <translation>增量</translation>
    </message>
    <message id="option.inner">
        <source>Inner</source>
        <translation>内连接</translation>
    </message>
    <message id="option.interpolation">
        <source>Interpolation</source>
        <translation>插值</translation>
    </message>
    <message id="option.isNotNull">
        <source>is not null</source>
        <translation>不为空</translation>
    </message>
    <message id="option.isNull">
        <source>is null</source>
        <translation>为空</translation>
    </message>
    <message id="option.itIsFirst">
        <source>It is the first.</source>
        <translation>已是第一项。</translation>
    </message>
    <message id="option.itIsLast">
        <source>It is the last.</source>
        <translation>已是最后一项。</translation>
    </message>
    <message id="option.joinByField">
        <source>Join by field</source>
        <translation>按字段连接</translation>
    </message>
    <message id="option.joinByLabels">
        <source>Join by labels</source>
        <translation>按标签连接</translation>
    </message>
    <message id="option.keepFields">
        <source>Keep fields</source>
        <translation>保留字段</translation>
    </message>
    <message id="option.keepTime">
        <source>Keep time</source>
        <translation>保留时间</translation>
    </message>
    <message id="option.keepTimeRange">
        <source>Keep the time range</source>
        <translation>保留时间范围</translation>
    </message>
    <message id="option.keepVariables">
        <source>Keep the variables</source>
        <translation>保留变量</translation>
    </message>
    <message id="option.keysAndValues">
        <source>Keys and values</source>
        <translation>键值对</translation>
    </message>
    <message id="option.kindOfPanel">
        <source>Kind of panel</source>
        <translation>面板类型</translation>
    </message>
    <message id="option.label">
        <source>Label</source>
        <translation>标签</translation>
    </message>
    <message id="option.labelThatNames">
        <source>Label that names values</source>
        <translation>用于命名值的标签</translation>
    </message>
    <message id="option.labelsToFields">
        <source>Labels to fields</source>
        <translation>标签转字段</translation>
    </message>
    <message id="option.large">
        <source>Large</source>
        <translation>大</translation>
    </message>
    <message id="option.last">
        <source>Last</source>
        <translation>最后一个</translation>
    </message>
    <message id="option.lastValue">
        <source>Last value</source>
        <translation>最后一个非空值</translation>
    </message>
    <message id="option.latitude">
        <source>Latitude</source>
        <translation>纬度</translation>
    </message>
    <message id="option.layers">
        <source>Layers</source>
        <translation>图层</translation>
    </message>
    <message id="option.layout">
        <source>Layout</source>
        <translation>布局</translation>
    </message>
    <message id="option.leastColumnWidth">
        <source>Least column width</source>
        <translation>最小列宽</translation>
    </message>
    <message id="option.leastSize">
        <source>Least size</source>
        <translation>最小尺寸</translation>
    </message>
    <message id="option.left">
        <source>Left</source>
        <translation>左侧</translation>
    </message>
    <message id="option.leftOperand">
        <source>Left operand</source>
        <translation>左操作数</translation>
    </message>
    <message id="option.legendMode">
        <source>Legend mode</source>
        <translation>图例模式</translation>
    </message>
    <message id="option.legendOrder">
        <source>Order legend by</source>
        <translation>图例排序依据</translation>
    </message>
    <message id="option.legendPlacement">
        <source>Legend placement</source>
        <translation>图例位置</translation>
    </message>
    <message id="option.legendValues">
        <source>Legend values</source>
        <translation>图例中的值</translation>
    </message>
    <message id="option.legendWidth">
        <source>Legend width</source>
        <translation>图例宽度</translation>
    </message>
    <message id="option.lineStyle">
        <source>Line style</source>
        <translation>线型</translation>
    </message>
    <message id="option.lineWidth">
        <source>Line width</source>
        <translation>线宽</translation>
    </message>
    <message id="option.linear">
        <source>Linear</source>
        <translation>线性</translation>
    </message>
    <message id="option.linesAndAreas">
        <source>Lines and areas</source>
        <translation>线条和区域</translation>
    </message>
    <message id="option.links">
        <source>Links</source>
        <translation>链接</translation>
    </message>
    <message id="option.list">
        <source>List</source>
        <translation>列表</translation>
    </message>
    <message id="option.listOfNames">
        <source>List of names</source>
        <translation>名称列表</translation>
    </message>
    <message id="option.location">
        <source>Location</source>
        <translation>位置</translation>
    </message>
    <message id="option.logarithmic">
        <source>Logarithmic</source>
        <translation>对数</translation>
    </message>
    <message id="option.long">
        <source>Long</source>
        <translation>长表</translation>
    </message>
    <message id="option.longitude">
        <source>Longitude</source>
        <translation>经度</translation>
    </message>
    <message id="option.lookUpPlaces">
        <source>Look up places</source>
        <translation>查找地点</translation>
    </message>
    <message id="option.lowField">
        <source>Low field</source>
        <translation>最低价字段</translation>
    </message>
    <message id="option.magma">
        <source>Magma</source>
        <translation>Magma</translation>
    </message>
    <message id="option.manual">
        <source>Manual</source>
        <translation>手动</translation>
    </message>
    <message id="option.map">
        <source>Map</source>
        <translation>地图</translation>
    </message>
    <message id="option.mappings">
        <source>Mappings</source>
        <translation>映射</translation>
    </message>
    <message id="option.markdown">
        <source>Markdown</source>
        <translation>Markdown</translation>
    </message>
    <message id="option.markers">
        <source>Markers</source>
        <translation>标记点</translation>
    </message>
    <message id="option.matches">
        <source>matches</source>
        <translation>匹配</translation>
    </message>
    <message id="option.maxDataPoints">
        <source>Max data points</source>
        <translation>最大数据点数</translation>
    </message>
    <message id="option.mean">
        <source>Mean</source>
        <translation>平均值</translation>
    </message>
    <message id="option.median">
        <source>Median</source>
        <translation>中位数</translation>
    </message>
    <message id="option.medium">
        <source>Medium</source>
        <translation>中</translation>
    </message>
    <message id="option.mergeEqualValues">
        <source>Merge equal values</source>
        <translation>合并相同的值</translation>
    </message>
    <message id="option.mergeSeriesAnd">
        <source>Merge series and tables</source>
        <translation>合并序列和表格</translation>
    </message>
    <message id="option.minAndMax">
        <source>Min and max per field</source>
        <translation>按字段计算最小值和最大值</translation>
    </message>
    <message id="option.minInterval">
        <source>Min interval</source>
        <translation>最小间隔</translation>
    </message>
    <message id="option.mode">
        <source>Mode</source>
        <translation>模式</translation>
    </message>
    <message id="option.mostInRow">
        <source>Most in a row</source>
        <translation>每行最多</translation>
    </message>
    <message id="option.moveDown">
        <source>Move %1 down</source>
        <translation>下移 %1</translation>
    </message>
    <message id="option.moveUp">
        <source>Move %1 up</source>
        <translation>上移 %1</translation>
    </message>
    <message id="option.movingWindow">
        <source>Moving window</source>
        <translation>滑动窗口</translation>
    </message>
    <message id="option.nameOfFirst">
        <source>Name of the first field</source>
        <translation>第一个字段的名称</translation>
    </message>
    <message id="option.nameOfFrame">
        <source>Name of the frame</source>
        <translation>数据帧名称</translation>
    </message>
    <message id="option.nameOfOthers">
        <source>Name of the others</source>
        <translation>其他字段的名称</translation>
    </message>
    <message id="option.nameOfPlace">
        <source>Name of a place</source>
        <translation>地名</translation>
    </message>
    <message id="option.never">
        <source>Never</source>
        <translation>从不</translation>
    </message>
    <message id="option.noData">
        <source>No data</source>
        <translation>无数据</translation>
    </message>
    <message id="option.noOptionFits">
        <source>No option fits.</source>
        <translation>没有匹配的选项。</translation>
    </message>
    <message id="option.noValue">
        <source>No value</source>
        <translation>无值</translation>
    </message>
    <message id="option.normal">
        <source>Normal</source>
        <translation>正常</translation>
    </message>
    <message id="option.northAmerica">
        <source>North America</source>
        <translation>北美洲</translation>
    </message>
    <message id="option.number">
        <source>Number</source>
        <translation>数字</translation>
    </message>
    <message id="option.oceania">
        <source>Oceania</source>
        <translation>大洋洲</translation>
    </message>
    <message id="option.ofThisDashboard">
        <source>Of this dashboard only</source>
        <translation>仅限此仪表板</translation>
    </message>
    <message id="option.oneSeries">
        <source>One series</source>
        <translation>单个序列</translation>
    </message>
    <message id="option.onlyChangedOptions">
        <source>Only changed options, %1</source>
        <translation>仅显示已更改的选项（%1）</translation>
    </message>
    <message id="option.onlyForQueries">
        <source>Only for queries</source>
        <translation>仅用于这些查询</translation>
    </message>
    <message id="option.onlyInTimeRange">
        <source>Only in the time range</source>
        <translation>仅限时间范围内</translation>
    </message>
    <message id="option.opacity">
        <source>Opacity</source>
        <translation>不透明度</translation>
    </message>
    <message id="option.openField">
        <source>Open field</source>
        <translation>开盘价字段</translation>
    </message>
    <message id="option.openInNew">
        <source>Open in a new tab</source>
        <translation>在新标签页中打开</translation>
    </message>
    <message id="option.optionsFromQuery">
        <source>Options from query results</source>
        <translation>从查询结果获取选项</translation>
    </message>
    <message id="option.organizeFields">
        <source>Organize fields</source>
        <translation>整理字段</translation>
    </message>
    <message id="option.orientation">
        <source>Orientation</source>
        <translation>方向</translation>
    </message>
    <message id="option.outerOfTables">
        <source>Outer, of tables</source>
        <translation>外连接（表格）</translation>
    </message>
    <message id="option.outerOfTime">
        <source>Outer, of time series</source>
        <translation>外连接（时间序列）</translation>
    </message>
    <message id="option.override">
        <source>Override %1</source>
        <translation>覆盖 %1</translation>
    </message>
    <message id="option.overrides">
        <source>Overrides</source>
        <translation>覆盖</translation>
    </message>
    <message id="option.ownColour">
        <source>Own colour</source>
        <translation>自定义颜色</translation>
    </message>
    <message id="option.ownUnit">
        <source>Own unit</source>
        <translation>自定义单位</translation>
    </message>
    <message id="option.pages">
        <source>Pages</source>
        <translation>分页</translation>
    </message>
    <message id="option.palette">
        <source>Palette</source>
        <translation>调色板</translation>
    </message>
    <message id="option.paletteBySeries">
        <source>Palette by series name</source>
        <translation>调色板（按序列名称）</translation>
    </message>
    <message id="option.paletteForColour">
        <source>Palette for colour blindness</source>
        <translation>色盲友好调色板</translation>
    </message>
    <message id="option.panel">
        <source>Panel</source>
        <translation>面板</translation>
    </message>
    <message id="option.panelLinks">
        <source>Panel links</source>
        <translation>面板链接</translation>
    </message>
    <message id="option.panelOptions">
        <source>Panel options</source>
        <translation>面板选项</translation>
    </message>
    <message id="option.parallelogram">
        <source>Parallelogram</source>
        <translation>平行四边形</translation>
    </message>
    <message id="option.partitionByValues">
        <source>Partition by values</source>
        <translation>按值拆分</translation>
    </message>
    <message id="option.path">
        <source>Path</source>
        <translation>路径</translation>
    </message>
    <message id="option.pattern">
        <source>Pattern</source>
        <translation>匹配模式</translation>
    </message>
    <message id="option.pending">
        <source>Pending</source>
        <translation>待触发</translation>
    </message>
    <message id="option.percentage">
        <source>Percentage</source>
        <translation>百分比</translation>
    </message>
    <message id="option.pie">
        <source>Pie</source>
        <translation>饼图</translation>
    </message>
    <message id="option.places">
        <source>Places</source>
        <translation>地点</translation>
    </message>
    <message id="option.pointShape">
        <source>Point shape</source>
        <translation>点的形状</translation>
    </message>
    <message id="option.pointSize">
        <source>Point size</source>
        <translation>点的大小</translation>
    </message>
    <message id="option.polynomial">
        <source>Polynomial</source>
        <translation>多项式</translation>
    </message>
    <message id="option.prepareTimeSeries">
        <source>Prepare time series</source>
        <translation>整理时间序列</translation>
    </message>
    <message id="option.preview">
        <source>Preview</source>
        <translation>预览</translation>
    </message>
    <message id="option.queryOptions">
        <source>Query options</source>
        <translation>查询选项</translation>
    </message>
    <message id="option.radius">
        <source>Radius</source>
        <translation>半径</translation>
    </message>
    <message id="option.recentlyViewed">
        <source>Recently viewed</source>
        <translation>最近查看</translation>
    </message>
    <message id="option.rectangle">
        <source>Rectangle</source>
        <translation>矩形</translation>
    </message>
    <message id="option.redYellowGreen">
        <source>Red, yellow, green</source>
        <translation>红、黄、绿</translation>
    </message>
    <message id="option.reds">
        <source>Reds</source>
        <translation>红色系</translation>
    </message>
    <message id="option.reduce">
        <source>Reduce</source>
        <translation>归约</translation>
    </message>
    <message id="option.reduceEachRow">
        <source>Reduce each row</source>
        <translation>逐行归约</translation>
    </message>
    <message id="option.reduceFields">
        <source>Reduce fields</source>
        <translation>归约字段</translation>
    </message>
    <message id="option.regression">
        <source>Regression</source>
        <translation>回归</translation>
    </message>
    <message id="option.regularExpression">
        <source>Regular expression</source>
        <translation>正则表达式</translation>
    </message>
    <message id="option.relativeTime">
        <source>Relative time</source>
        <translation>相对时间</translation>
    </message>
    <message id="option.remove">
        <source>Remove %1</source>
        <translation>移除 %1</translation>
    </message>
    <message id="option.renameByPattern">
        <source>Rename by pattern</source>
        <translation>按匹配模式重命名</translation>
    </message>
    <message id="option.renameTo">
        <source>Rename to</source>
        <translation>重命名为</translation>
    </message>
    <message id="option.repeat">
        <source>Repeat</source>
        <translation>重复</translation>
    </message>
    <message id="option.repeatByVariable">
        <source>Repeat by variable</source>
        <translation>按变量重复</translation>
    </message>
    <message id="option.replaceAllFields">
        <source>Replace all fields</source>
        <translation>替换所有字段</translation>
    </message>
    <message id="option.reset">
        <source>Reset %1</source>
        <translation>重置 %1</translation>
    </message>
    <message id="option.reverse">
        <source>Reverse</source>
        <translation>反向</translation>
    </message>
    <message id="option.right">
        <source>Right</source>
        <translation>右侧</translation>
    </message>
    <message id="option.rightOperand">
        <source>Right operand</source>
        <translation>右操作数</translation>
    </message>
    <message id="option.rising">
        <source>Rising</source>
        <translation>上涨</translation>
    </message>
    <message id="option.rotation">
        <source>Rotation</source>
        <translation>旋转</translation>
    </message>
    <message id="option.route">
        <source>Route</source>
        <translation>路线</translation>
    </message>
    <message id="option.rowHeight">
        <source>Row height</source>
        <translation>行高</translation>
    </message>
    <message id="option.rowNumber">
        <source>Row number</source>
        <translation>行号</translation>
    </message>
    <message id="option.rows">
        <source>Rows</source>
        <translation>行</translation>
    </message>
    <message id="option.rowsToFields">
        <source>Rows to fields</source>
        <translation>行转字段</translation>
    </message>
    <message id="option.rule">
        <source>Rule</source>
        <translation>规则</translation>
    </message>
    <message id="option.runQueries">
        <source>Run queries</source>
        <translation>运行查询</translation>
    </message>
    <message id="option.scale">
        <source>Scale</source>
        <translation>标度</translation>
    </message>
    <message id="option.secondUnitOfEdges">
        <source>Second unit of edges</source>
        <translation>边的第二单位</translation>
    </message>
    <message id="option.secondUnitOfNodes">
        <source>Second unit of nodes</source>
        <translation>节点的第二单位</translation>
    </message>
    <message id="option.segments">
        <source>Segments</source>
        <translation>分段</translation>
    </message>
    <message id="option.sequential">
        <source>Sequential</source>
        <translation>连续色</translation>
    </message>
    <message id="option.seriesMapping">
        <source>Series mapping</source>
        <translation>序列映射</translation>
    </message>
    <message id="option.seriesToRows">
        <source>Series to rows</source>
        <translation>序列转行</translation>
    </message>
    <message id="option.server">
        <source>Server</source>
        <translation>服务器</translation>
    </message>
    <message id="option.shadesOfColour">
        <source>Shades of a colour</source>
        <translation>单色深浅</translation>
    </message>
    <message id="option.shareOfAll">
        <source>Share of all rows</source>
        <translation>占总行数的比例</translation>
    </message>
    <message id="option.showChangeIn">
        <source>Show change in percent</source>
        <translation>显示变化百分比</translation>
    </message>
    <message id="option.showEveryRow">
        <source>Show every row</source>
        <translation>显示每一行</translation>
    </message>
    <message id="option.showFooter">
        <source>Show footer</source>
        <translation>显示表尾</translation>
    </message>
    <message id="option.showHeader">
        <source>Show header</source>
        <translation>显示表头</translation>
    </message>
    <message id="option.showLegend">
        <source>Show legend</source>
        <translation>显示图例</translation>
    </message>
    <message id="option.showMore">
        <source>Show more</source>
        <translation>显示更多</translation>
    </message>
    <message id="option.showPoints">
        <source>Show points</source>
        <translation>显示数据点</translation>
    </message>
    <message id="option.showThresholds">
        <source>Show thresholds</source>
        <translation>显示阈值</translation>
    </message>
    <message id="option.showUnfilledArea">
        <source>Show unfilled area</source>
        <translation>显示未填充区域</translation>
    </message>
    <message id="option.showValues">
        <source>Show values</source>
        <translation>显示值</translation>
    </message>
    <message id="option.sinceOpen">
        <source>Since open</source>
        <translation>相对开盘价</translation>
    </message>
    <message id="option.sincePriorClose">
        <source>Since prior close</source>
        <translation>相对前收盘价</translation>
    </message>
    <message id="option.singleColour">
        <source>Single colour</source>
        <translation>单色</translation>
    </message>
    <message id="option.size">
        <source>Size</source>
        <translation>大小</translation>
    </message>
    <message id="option.sizeField">
        <source>Size field</source>
        <translation>大小字段</translation>
    </message>
    <message id="option.sizeIn">
        <source>Size in</source>
        <translation>大小单位</translation>
    </message>
    <message id="option.sizeOfNames">
        <source>Size of names</source>
        <translation>名称字号</translation>
    </message>
    <message id="option.sizeOfValues">
        <source>Size of values</source>
        <translation>值字号</translation>
    </message>
    <message id="option.small">
        <source>Small</source>
        <translation>小</translation>
    </message>
    <message id="option.smooth">
        <source>Smooth</source>
        <translation>平滑</translation>
    </message>
    <message id="option.smoothing">
        <source>Smoothing</source>
        <translation>平滑处理</translation>
    </message>
    <message id="option.softMax">
        <source>Soft max</source>
        <translation>软上限</translation>
    </message>
    <message id="option.softMin">
        <source>Soft min</source>
        <translation>软下限</translation>
    </message>
    <message id="option.solid">
        <source>Solid</source>
        <translation>实心</translation>
    </message>
    <message id="option.solidBackground">
        <source>Solid background</source>
        <translation>纯色背景</translation>
    </message>
    <message id="option.sortBy">
        <source>Sort by</source>
        <translation>排序依据</translation>
    </message>
    <message id="option.southAmerica">
        <source>South America</source>
        <translation>南美洲</translation>
    </message>
    <message id="option.southAsia">
        <source>South Asia</source>
        <translation>南亚</translation>
    </message>
    <message id="option.southEastAsia">
        <source>Southeast Asia</source>
        <translation>东南亚</translation>
    </message>
    <message id="option.sparkline">
        <source>Sparkline</source>
        <translation>迷你图</translation>
    </message>
    <message id="option.spatialOperations">
        <source>Spatial operations</source>
        <translation>空间运算</translation>
    </message>
    <message id="option.special">
        <source>Special</source>
        <translation>特殊值</translation>
    </message>
    <message id="option.square">
        <source>Square</source>
        <translation>正方形</translation>
    </message>
    <message id="option.stacking">
        <source>Stacking</source>
        <translation>堆叠</translation>
    </message>
    <message id="option.stackingGroup">
        <source>Stacking group</source>
        <translation>堆叠分组</translation>
    </message>
    <message id="option.standardDeviation">
        <source>Standard deviation</source>
        <translation>标准差</translation>
    </message>
    <message id="option.standardOptions">
        <source>Standard options</source>
        <translation>标准选项</translation>
    </message>
    <message id="option.star">
        <source>Star</source>
        <translation>星形</translation>
    </message>
    <message id="option.states">
        <source>States</source>
        <translation>状态</translation>
    </message>
    <message id="option.statesOfUsa">
        <source>States of the USA</source>
        <translation>美国各州</translation>
    </message>
    <message id="option.stepAfter">
        <source>Step after</source>
        <translation>后阶梯</translation>
    </message>
    <message id="option.stepBefore">
        <source>Step before</source>
        <translation>前阶梯</translation>
    </message>
    <message id="option.switchOff">
        <source>Switch %1 off</source>
        <translation>停用 %1</translation>
    </message>
    <message id="option.symmetricLogarithm">
        <source>Symmetric logarithm</source>
        <translation>对称对数</translation>
    </message>
    <message id="option.tags">
        <source>Tags</source>
        <translation>标记</translation>
    </message>
    <message id="option.textColour">
        <source>Text colour</source>
        <translation>文本颜色</translation>
    </message>
    <message id="option.textField">
        <source>Text field</source>
        <translation>文本字段</translation>
    </message>
    <message id="option.textSize">
        <source>Text size</source>
        <translation>字号</translation>
    </message>
    <message id="option.thatMeet">
        <source>That meet</source>
        <translation>需满足</translation>
    </message>
    <message id="option.thresholdLabels">
        <source>Threshold labels</source>
        <translation>阈值标签</translation>
    </message>
    <message id="option.thresholdMarkers">
        <source>Threshold markers</source>
        <translation>阈值刻度</translation>
    </message>
    <message id="option.thresholdSteps">
        <source>Threshold steps</source>
        <translation>阈值级别</translation>
    </message>
    <message id="option.thresholds">
        <source>Thresholds</source>
        <translation>阈值</translation>
    </message>
    <message id="option.thresholdsMode">
        <source>Thresholds mode</source>
        <translation>阈值模式</translation>
    </message>
    <message id="option.time">
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message id="option.timeBuckets">
        <source>Time buckets</source>
        <translation>时间桶</translation>
    </message>
    <message id="option.timeBucketsBy">
        <source>Time buckets by</source>
        <translation>时间分桶依据</translation>
    </message>
    <message id="option.timeSeriesTo">
        <source>Time series to table</source>
        <translation>时间序列转表格</translation>
    </message>
    <message id="option.timeShift">
        <source>Time shift</source>
        <translation>时间偏移</translation>
    </message>
    <message id="option.to">
        <source>To</source>
        <translation>到</translation>
    </message>
    <message id="option.tooltip">
        <source>Tooltip</source>
        <translation>提示框</translation>
    </message>
    <message id="option.tooltipMode">
        <source>Tooltip mode</source>
        <translation>提示框模式</translation>
    </message>
    <message id="option.tooltipOrder">
        <source>Tooltip order</source>
        <translation>提示框排序</translation>
    </message>
    <message id="option.top">
        <source>Top</source>
        <translation>顶部</translation>
    </message>
    <message id="option.total">
        <source>Total</source>
        <translation>总和</translation>
    </message>
    <message id="option.trailing">
        <source>Trailing</source>
        <translation>向前回看</translation>
    </message>
    <message id="option.transform">
        <source>Transform</source>
        <translation>变换</translation>
    </message>
    <message id="option.transformations">
        <source>Transformations</source>
        <translation>转换</translation>
    </message>
    <message id="option.transformationsAbout">
        <source>Transformations join, filter, rename and calculate what the queries return, before it is drawn.</source>
        <translation>转换可在绘制之前对查询结果进行连接、筛选、重命名和计算。</translation>
    </message>
    <message id="option.transparentBackground">
        <source>Transparent background</source>
        <translation>透明背景</translation>
    </message>
    <message id="option.transpose">
        <source>Transpose</source>
        <translation>转置</translation>
    </message>
    <message id="option.triangle">
        <source>Triangle</source>
        <translation>三角形</translation>
    </message>
    <message id="option.twoOperands">
        <source>Two operands</source>
        <translation>二元运算</translation>
    </message>
    <message id="option.uidOfFolder">
        <source>UID of the folder</source>
        <translation>文件夹的 UID</translation>
    </message>
    <message id="option.unit">
        <source>Unit</source>
        <translation>单位</translation>
    </message>
    <message id="option.unitOfAxis">
        <source>Unit of the axis</source>
        <translation>坐标轴单位</translation>
    </message>
    <message id="option.unitOfEdges">
        <source>Unit of edges</source>
        <translation>边的单位</translation>
    </message>
    <message id="option.unitOfNodes">
        <source>Unit of nodes</source>
        <translation>节点的单位</translation>
    </message>
    <message id="option.url">
        <source>URL</source>
        <translation>URL</translation>
    </message>
    <message id="option.useAs">
        <source>Use as</source>
        <translation>用作</translation>
    </message>
    <message id="option.valueAndName">
        <source>Value and name</source>
        <translation>值和名称</translation>
    </message>
    <message id="option.valueBuckets">
        <source>Value buckets</source>
        <translation>值桶</translation>
    </message>
    <message id="option.valueBucketsBy">
        <source>Value buckets by</source>
        <translation>值分桶依据</translation>
    </message>
    <message id="option.valueMappings">
        <source>Value mappings</source>
        <translation>值映射</translation>
    </message>
    <message id="option.valueOptions">
        <source>Value options</source>
        <translation>值选项</translation>
    </message>
    <message id="option.variance">
        <source>Variance</source>
        <translation>方差</translation>
    </message>
    <message id="option.vertical">
        <source>Vertical</source>
        <translation>垂直</translation>
    </message>
    <message id="option.view">
        <source>View</source>
        <translation>视图</translation>
    </message>
    <message id="option.viridis">
        <source>Viridis</source>
        <translation>Viridis</translation>
    </message>
    <message id="option.volume">
        <source>Volume</source>
        <translation>成交量</translation>
    </message>
    <message id="option.volumeField">
        <source>Volume field</source>
        <translation>成交量字段</translation>
    </message>
    <message id="option.weightField">
        <source>Weight field</source>
        <translation>权重字段</translation>
    </message>
    <message id="option.westAsia">
        <source>West Asia</source>
        <translation>西亚</translation>
    </message>
    <message id="option.wide">
        <source>Wide</source>
        <translation>宽表</translation>
    </message>
    <message id="option.width">
        <source>Width</source>
        <translation>宽度</translation>
    </message>
    <message id="option.world">
        <source>World</source>
        <translation>世界</translation>
    </message>
    <message id="option.xField">
        <source>X field</source>
        <translation>X 字段</translation>
    </message>
    <message id="option.yField">
        <source>Y field</source>
        <translation>Y 字段</translation>
    </message>
    <message id="option.zeroInCentre">
        <source>Zero in the centre</source>
        <translation>零点居中</translation>
    </message>
    <message id="option.zoom">
        <source>Zoom</source>
        <translation>缩放</translation>
    </message>
    <message id="option.zoomButtons">
        <source>Zoom buttons</source>
        <translation>缩放按钮</translation>
    </message>
    <message id="query.addColumn">
        <source>Add column</source>
        <translation>添加列</translation>
    </message>
    <message id="query.addExpression">
        <source>Add expression</source>
        <translation>添加表达式</translation>
    </message>
    <message id="query.addField">
        <source>Add field</source>
        <translation>添加字段</translation>
    </message>
    <message id="query.addFilter">
        <source>Add filter</source>
        <translation>添加筛选条件</translation>
    </message>
    <message id="query.addFunction">
        <source>Add function</source>
        <translation>添加函数</translation>
    </message>
    <message id="query.addGrouping">
        <source>Add grouping</source>
        <translation>添加分组</translation>
    </message>
    <message id="query.addMetric">
        <source>Add metric</source>
        <translation>添加指标</translation>
    </message>
    <message id="query.addQuery">
        <source>Add query</source>
        <translation>添加查询</translation>
    </message>
    <message id="query.addVariable">
        <source>Add variable</source>
        <translation>添加变量</translation>
    </message>
    <message id="query.aggregation">
        <source>Aggregation</source>
        <translation>聚合</translation>
    </message>
    <message id="query.alias">
        <source>Alias</source>
        <translation>别名</translation>
    </message>
    <message id="query.arguments">
        <source>Arguments</source>
        <translation>参数</translation>
    </message>
    <message id="query.ascending">
        <source>Ascending</source>
        <translation>升序</translation>
    </message>
    <message id="query.beyondBuilder">
        <source>The builder cannot show this query.</source>
        <translation>构建器无法显示此查询。</translation>
    </message>
    <message id="query.both">
        <source>Both</source>
        <translation>两者</translation>
    </message>
    <message id="query.builder">
        <source>Builder</source>
        <translation>构建器</translation>
    </message>
    <message id="query.chooseFirst">
        <source>Choose a metric or the value of a label.</source>
        <translation>请选择指标或标签值。</translation>
    </message>
    <message id="query.clear">
        <source>Clear</source>
        <translation>清除</translation>
    </message>
    <message id="query.close">
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message id="query.column">
        <source>Column</source>
        <translation>列</translation>
    </message>
    <message id="query.columns">
        <source>Columns</source>
        <translation>列</translation>
    </message>
    <message id="query.condition">
        <source>Condition</source>
        <translation>条件</translation>
    </message>
    <message id="query.conditions">
        <source>Conditions</source>
        <translation>条件</translation>
    </message>
    <message id="query.count">
        <source>Count</source>
        <translation>计数</translation>
    </message>
    <message id="query.csv">
        <source>CSV</source>
        <translation>CSV</translation>
    </message>
    <message id="query.delay">
        <source>Delay</source>
        <translation>延迟</translation>
    </message>
    <message id="query.descending">
        <source>Descending</source>
        <translation>降序</translation>
    </message>
    <message id="query.duplicate">
        <source>Duplicate %1</source>
        <translation>创建 %1 的副本</translation>
    </message>
    <message id="query.editWith">
        <source>Edit with</source>
        <translation>编辑方式</translation>
    </message>
    <message id="query.expression">
        <source>Expression</source>
        <translation>表达式</translation>
    </message>
    <message id="query.facts">
        <source>Points: %1, in %2 ms</source>
        <translation>数据点：%1，用时 %2 ms</translation>
    </message>
    <message id="query.field">
        <source>Field</source>
        <translation>字段</translation>
    </message>
    <message id="query.fields">
        <source>Fields</source>
        <translation>字段</translation>
    </message>
    <message id="query.filters">
        <source>Filters</source>
        <translation>筛选条件</translation>
    </message>
    <message id="query.format">
        <source>Format</source>
        <translation>格式</translation>
    </message>
    <message id="query.frames">
        <source>Frames</source>
        <translation>数据帧</translation>
    </message>
    <message id="query.function">
        <source>Function</source>
        <translation>函数</translation>
    </message>
    <message id="query.functions">
        <source>Functions</source>
        <translation>函数</translation>
    </message>
    <message id="query.furtherCondition">
        <source>Further condition</source>
        <translation>附加条件</translation>
    </message>
    <message id="query.groupBy">
        <source>Group by</source>
        <translation>分组依据</translation>
    </message>
    <message id="query.hidden">
        <source>Hidden</source>
        <translation>隐藏</translation>
    </message>
    <message id="query.hide">
        <source>Hide</source>
        <translation>隐藏</translation>
    </message>
    <message id="query.hideNamed">
        <source>Hide %1</source>
        <translation>隐藏 %1</translation>
    </message>
    <message id="query.idOfInput">
        <source>Id of the input</source>
        <translation>输入的 ID</translation>
    </message>
    <message id="query.inspect">
        <source>Inspect %1</source>
        <translation>检查 %1</translation>
    </message>
    <message id="query.instant">
        <source>Instant</source>
        <translation>瞬时</translation>
    </message>
    <message id="query.interval">
        <source>Interval</source>
        <translation>间隔</translation>
    </message>
    <message id="query.joinedBy">
        <source>Joined by</source>
        <translation>组合方式</translation>
    </message>
    <message id="query.keepText">
        <source>Keep the text</source>
        <translation>保留文本</translation>
    </message>
    <message id="query.labelBrowser">
        <source>Label browser</source>
        <translation>标签浏览器</translation>
    </message>
    <message id="query.labels">
        <source>Labels</source>
        <translation>标签</translation>
    </message>
    <message id="query.legend">
        <source>Legend</source>
        <translation>图例</translation>
    </message>
    <message id="query.limit">
        <source>Limit</source>
        <translation>数量上限</translation>
    </message>
    <message id="query.lineLimit">
        <source>Line limit</source>
        <translation>行数上限</translation>
    </message>
    <message id="query.lines">
        <source>Lines</source>
        <translation>线条</translation>
    </message>
    <message id="query.listed">
        <source>%1 of %2</source>
        <translation>%1/%2</translation>
    </message>
    <message id="query.luceneQuery">
        <source>Lucene query</source>
        <translation>Lucene 查询</translation>
    </message>
    <message id="query.max">
        <source>Max</source>
        <translation>最大值</translation>
    </message>
    <message id="query.measurement">
        <source>Measurement</source>
        <translation>测量</translation>
    </message>
    <message id="query.metrics">
        <source>Metrics</source>
        <translation>指标</translation>
    </message>
    <message id="query.metricsBrowser">
        <source>Metrics browser</source>
        <translation>指标浏览器</translation>
    </message>
    <message id="query.min">
        <source>Min</source>
        <translation>最小值</translation>
    </message>
    <message id="query.minStep">
        <source>Min step</source>
        <translation>最小步长</translation>
    </message>
    <message id="query.name">
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message id="query.nameExpected">
        <source>Expected an unused name.</source>
        <translation>应为尚未使用的名称。</translation>
    </message>
    <message id="query.named">
        <source>Query %1</source>
        <translation>查询 %1</translation>
    </message>
    <message id="query.newestFirst">
        <source>Newest first</source>
        <translation>最新的在前</translation>
    </message>
    <message id="query.none">
        <source>None</source>
        <translation>无</translation>
    </message>
    <message id="query.oldestFirst">
        <source>Oldest first</source>
        <translation>最早的在前</translation>
    </message>
    <message id="query.operation">
        <source>Operation</source>
        <translation>运算</translation>
    </message>
    <message id="query.operator">
        <source>Operator</source>
        <translation>运算符</translation>
    </message>
    <message id="query.order">
        <source>Order</source>
        <translation>排序</translation>
    </message>
    <message id="query.orderBy">
        <source>Order by</source>
        <translation>排序依据</translation>
    </message>
    <message id="query.percentiles">
        <source>Percentiles</source>
        <translation>百分位数</translation>
    </message>
    <message id="query.precision">
        <source>Precision</source>
        <translation>精度</translation>
    </message>
    <message id="query.range">
        <source>Range</source>
        <translation>范围</translation>
    </message>
    <message id="query.replaceText">
        <source>Replace the text</source>
        <translation>替换文本</translation>
    </message>
    <message id="query.retentionPolicy">
        <source>Retention policy</source>
        <translation>保留策略</translation>
    </message>
    <message id="query.scenario">
        <source>Scenario</source>
        <translation>场景</translation>
    </message>
    <message id="query.script">
        <source>Script</source>
        <translation>脚本</translation>
    </message>
    <message id="query.sentTo">
        <source>Sent to %1</source>
        <translation>已发送到 %1</translation>
    </message>
    <message id="query.series">
        <source>Series</source>
        <translation>序列</translation>
    </message>
    <message id="query.spread">
        <source>Spread</source>
        <translation>波动幅度</translation>
    </message>
    <message id="query.standsIn">
        <source>The data source %1 is not here; %2 answers in its place.</source>
        <translation>这里没有数据源 %1，由 %2 代为响应。</translation>
    </message>
    <message id="query.startValue">
        <source>Start value</source>
        <translation>起始值</translation>
    </message>
    <message id="query.step">
        <source>Step</source>
        <translation>步长</translation>
    </message>
    <message id="query.stepsOff">
        <source>Steps off</source>
        <translation>关闭的步数</translation>
    </message>
    <message id="query.stepsOn">
        <source>Steps on</source>
        <translation>开启的步数</translation>
    </message>
    <message id="query.switchToBuilder">
        <source>Switch to the builder</source>
        <translation>切换到构建器</translation>
    </message>
    <message id="query.table">
        <source>Table</source>
        <translation>表格</translation>
    </message>
    <message id="query.tag">
        <source>Tag</source>
        <translation>标签</translation>
    </message>
    <message id="query.text">
        <source>Text</source>
        <translation>文本</translation>
    </message>
    <message id="query.textIsLost">
        <source>The builder writes the query anew. What was changed as text is lost.</source>
        <translation>构建器会重新生成查询，以文本方式所做的更改将丢失。</translation>
    </message>
    <message id="query.timeColumn">
        <source>Time column</source>
        <translation>时间列</translation>
    </message>
    <message id="query.type">
        <source>Type</source>
        <translation>类型</translation>
    </message>
    <message id="query.use">
        <source>Use</source>
        <translation>使用</translation>
    </message>
    <message id="query.useAsRate">
        <source>Use as rate</source>
        <translation>用作速率</translation>
    </message>
    <message id="query.useResultsOf">
        <source>Use the results of</source>
        <translation>使用此面板的结果</translation>
    </message>
    <message id="query.value">
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message id="query.valueOff">
        <source>Value off</source>
        <translation>关闭时的值</translation>
    </message>
    <message id="query.valueOn">
        <source>Value on</source>
        <translation>开启时的值</translation>
    </message>
    <message id="query.values">
        <source>Values</source>
        <translation>值</translation>
    </message>
    <message id="query.valuesOf">
        <source>Values of %1</source>
        <translation>%1 的值</translation>
    </message>
    <message id="query.variables">
        <source>Variables</source>
        <translation>变量</translation>
    </message>
    <message id="query.window">
        <source>Window</source>
        <translation>窗口</translation>
    </message>
    <message id="query.withItsTransformations">
        <source>With its transformations</source>
        <translation>包含其转换</translation>
    </message>
    <message id="figure.summary" numerus="yes">
        <source>%n items. The arrow keys lead from one to the next; Alt+T shows them as a table.</source>
        <extracomment>spoken; points, places, nodes, edges or elements</extracomment>
        <translation>
            <numerusform>共 %n 项。用方向键逐项切换；按 Alt+T 以表格显示。</numerusform>
        </translation>
        <extra-one>%n item. An arrow key leads to it; Alt+T shows it as a table.</extra-one>
        <extra-other>%n items. The arrow keys lead from one to the next; Alt+T shows them as a table.</extra-other>
    </message>
    <message id="figure.zoomIn">
        <source>Zoom into %1</source>
        <extracomment>%1: title of a panel</extracomment>
        <translation>放大 %1</translation>
    </message>
    <message id="figure.zoomOut">
        <source>Zoom out of %1</source>
        <translation>缩小 %1</translation>
    </message>
    <message id="figure.reset">
        <source>Reset the view of %1</source>
        <translation>重置 %1 的视图</translation>
    </message>
    <message id="figure.colours">
        <source>Colours of %1</source>
        <translation>%1 的颜色</translation>
    </message>
    <message id="figure.mapCredit">
        <source>Made with Natural Earth</source>
        <translation>使用 Natural Earth 制作</translation>
    </message>
    <message id="table.nested" numerus="yes">
        <source>%n rows</source>
        <translation>
            <numerusform>%n 行</numerusform>
        </translation>
        <extra-one>%n row</extra-one>
        <extra-other>%n rows</extra-other>
    </message>
    <message id="table.allGroups">
        <source>Back to all groups</source>
        <translation>返回所有分组</translation>
    </message>
    <message id="tab.list">
        <source>Tabs</source>
        <translation>选项卡</translation>
    </message>
    <message id="tab.untitled">
        <source>Tab %1</source>
        <translation>选项卡 %1</translation>
    </message>
    <message id="tab.empty">
        <source>This tab has no panels to show.</source>
        <translation>此选项卡没有可显示的面板。</translation>
    </message>
    <message id="exportAs.open">
        <source>Export in another form…</source>
        <translation>以其他格式导出…</translation>
    </message>
    <message id="exportAs.title">
        <source>Export the dashboard</source>
        <translation>导出仪表板</translation>
    </message>
    <message id="exportAs.form">
        <source>Form</source>
        <translation>格式</translation>
    </message>
    <message id="exportAs.v2">
        <source>Schema v2</source>
        <translation>Schema v2</translation>
    </message>
    <message id="exportAs.classic">
        <source>Classic</source>
        <translation>经典</translation>
    </message>
    <message id="exportAs.lost">
        <source>The file will differ.</source>
        <translation>导出的文件会有差异。</translation>
    </message>
    <message id="exportAs.download">
        <source>Download</source>
        <translation>下载</translation>
    </message>
    <message id="sharing.ways">
        <source>Ways to share</source>
        <translation>分享方式</translation>
    </message>
    <message id="sharing.embed">
        <source>Embed</source>
        <translation>嵌入</translation>
    </message>
    <message id="sharing.snapshot">
        <source>Snapshot</source>
        <translation>快照</translation>
    </message>
    <message id="sharing.public">
        <source>Public</source>
        <translation>公开</translation>
    </message>
    <message id="sharing.short">
        <source>Shorten it</source>
        <translation>使用短链接</translation>
    </message>
    <message id="sharing.what">
        <source>What</source>
        <translation>内容</translation>
    </message>
    <message id="sharing.whole">
        <source>The whole dashboard</source>
        <translation>整个仪表板</translation>
    </message>
    <message id="sharing.untitled">
        <source>Panel %1</source>
        <translation>面板 %1</translation>
    </message>
    <message id="sharing.html">
        <source>HTML</source>
        <translation>HTML</translation>
    </message>
    <message id="sharing.copyHtml">
        <source>Copy HTML</source>
        <translation>复制 HTML</translation>
    </message>
    <message id="sharing.embedNeeds">
        <source>Readers of the other page must be allowed to see this dashboard, and the server needs [security] allow_embedding.</source>
        <translation>嵌入页面的访问者必须有权查看此仪表板，且服务器需要启用 [security] allow_embedding。</translation>
    </message>
    <message id="sharing.picture">
        <source>Picture (PNG)</source>
        <translation>图片（PNG）</translation>
    </message>
    <message id="sharing.report">
        <source>Report (PDF)</source>
        <translation>报告（PDF）</translation>
    </message>
    <message id="sharing.snapshotIs">
        <source>A snapshot keeps the data as it is now, without the queries. Anyone with its link sees it without signing in.</source>
        <translation>快照保留当前的数据，不包含查询。持有链接的人无需登录即可查看。</translation>
    </message>
    <message id="sharing.name">
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message id="sharing.expires">
        <source>Expires</source>
        <translation>过期时间</translation>
    </message>
    <message id="sharing.afterHour">
        <source>After an hour</source>
        <translation>1 小时后</translation>
    </message>
    <message id="sharing.afterDays" numerus="yes">
        <source>After %n days</source>
        <translation>
            <numerusform>%n 天后</numerusform>
        </translation>
        <extra-one>After %n day</extra-one>
        <extra-other>After %n days</extra-other>
    </message>
    <message id="sharing.never">
        <source>Never</source>
        <translation>永不过期</translation>
    </message>
    <message id="sharing.take">
        <source>Take snapshot</source>
        <translation>创建快照</translation>
    </message>
    <message id="sharing.deleteSnapshot">
        <source>Delete snapshot</source>
        <translation>删除快照</translation>
    </message>
    <message id="sharing.snapshotDeleted">
        <source>The snapshot is deleted.</source>
        <translation>快照已删除。</translation>
    </message>
    <message id="sharing.publicIs">
        <source>Anyone with the public link sees this dashboard with live data, without signing in. Visitors run the saved queries with the saved values of variables, and do not see their text.</source>
        <translation>持有公开链接的人无需登录即可查看此仪表板及其实时数据。访客使用已保存的变量值运行已保存的查询，但看不到查询文本。</translation>
    </message>
    <message id="sharing.publish">
        <source>Make public</source>
        <translation>设为公开</translation>
    </message>
    <message id="sharing.selectsTime">
        <source>Visitors may choose the time range</source>
        <translation>访客可选择时间范围</translation>
    </message>
    <message id="sharing.showsAnnotations">
        <source>Visitors see annotations</source>
        <translation>访客可查看标注</translation>
    </message>
    <message id="sharing.paused">
        <source>Pause sharing</source>
        <translation>暂停分享</translation>
    </message>
    <message id="sharing.revoke">
        <source>Revoke link</source>
        <translation>吊销链接</translation>
    </message>
    <message id="sharing.revokeTitle">
        <source>Revoke the public link?</source>
        <translation>吊销公开链接？</translation>
    </message>
    <message id="sharing.revokeEffect">
        <source>It stops working for everybody who has it. The dashboard stays; made public again, it gets another link.</source>
        <translation>链接将对所有持有者失效。仪表板会保留；再次公开时会生成新的链接。</translation>
    </message>
    <message id="sharing.revoked">
        <source>The dashboard is no longer public.</source>
        <translation>此仪表板已不再公开。</translation>
    </message>
    <message id="sharing.publicDashboard">
        <source>Public dashboard</source>
        <translation>公开仪表板</translation>
    </message>
    <message id="sharing.range">
        <source>%1 to %2 (%3)</source>
        <translation>%1 至 %2（%3）</translation>
    </message>
    <message id="sharing.pausedTitle">
        <source>Sharing is paused</source>
        <translation>分享已暂停</translation>
    </message>
    <message id="sharing.askSender">
        <source>Ask the person who gave you the link.</source>
        <translation>请联系向您提供链接的人。</translation>
    </message>
    <message id="sharing.goneTitle">
        <source>Nothing is shared under this link</source>
        <translation>此链接下没有分享内容</translation>
    </message>
    <message id="sharing.gone">
        <source>It has expired, was revoked, or is not complete.</source>
        <translation>链接已过期、已被吊销或不完整。</translation>
    </message>
    <message id="sharing.membersOnly">
        <source>This list is not shared</source>
        <translation>此列表未分享</translation>
    </message>
    <message id="player.playlist">
        <source>Playlist</source>
        <translation>播放列表</translation>
    </message>
    <message id="player.turn">
        <source>%1 of %2</source>
        <translation>%1/%2</translation>
    </message>
    <message id="player.previous">
        <source>Previous dashboard</source>
        <translation>上一个仪表板</translation>
    </message>
    <message id="player.next">
        <source>Next dashboard</source>
        <translation>下一个仪表板</translation>
    </message>
    <message id="player.pause">
        <source>Pause</source>
        <translation>暂停</translation>
    </message>
    <message id="player.resume">
        <source>Resume</source>
        <translation>继续</translation>
    </message>
    <message id="player.stop">
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message id="player.emptyTitle">
        <source>Nothing to play</source>
        <translation>没有可播放的内容</translation>
    </message>
    <message id="player.empty">
        <source>This playlist names no dashboard that you may see.</source>
        <translation>此播放列表中没有您有权查看的仪表板。</translation>
    </message>
    <message id="annotations.open">
        <source>Annotate</source>
        <translation>标注</translation>
    </message>
    <message id="annotations.add">
        <source>Add annotation</source>
        <translation>添加标注</translation>
    </message>
    <message id="annotations.edit">
        <source>Edit annotation</source>
        <translation>编辑标注</translation>
    </message>
    <message id="annotations.which">
        <source>Annotation</source>
        <translation>标注</translation>
    </message>
    <message id="annotations.new">
        <source>A new one</source>
        <translation>新标注</translation>
    </message>
    <message id="annotations.text">
        <source>Text</source>
        <translation>文本</translation>
    </message>
    <message id="annotations.tags">
        <source>Tags</source>
        <translation>标记</translation>
    </message>
    <message id="annotations.tagsHelp">
        <source>Separated by commas.</source>
        <translation>用英文逗号分隔。</translation>
    </message>
    <message id="annotations.from">
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message id="annotations.to">
        <source>Until</source>
        <translation>结束时间</translation>
    </message>
    <message id="annotations.toHelp">
        <source>Makes it a region. Empty for a moment.</source>
        <translation>填写后标注一个时间段；留空则标注一个时间点。</translation>
    </message>
    <message id="annotations.noTime">
        <source>Expected a time like 2025-03-01 14:30 or now-5m.</source>
        <translation>应为时间，例如 2025-03-01 14:30 或 now-5m。</translation>
    </message>
    <message id="annotations.ofAll">
        <source>Show it on all panels</source>
        <translation>在所有面板上显示</translation>
    </message>
    <message id="annotations.saved">
        <source>The annotation is saved.</source>
        <translation>标注已保存。</translation>
    </message>
    <message id="annotations.deleted">
        <source>The annotation is deleted.</source>
        <translation>标注已删除。</translation>
    </message>
    <message id="annotations.deleteEffect">
        <source>It goes from every dashboard that shows it.</source>
        <translation>它将从所有显示它的仪表板中消失。</translation>
    </message>
    <message id="query.logLines">
        <source>Lines</source>
        <translation>行数</translation>
    </message>
    <message id="edit.alsoEditing">
        <source>Also in the editor: %1.</source>
        <translation>同时在编辑：%1。</translation>
    </message>
    <message id="edit.laterMerges">
        <source>Whoever saves later merges the changes.</source>
        <translation>后保存的人负责合并更改。</translation>
    </message>
    <message id="console.title">
        <source>Sign in the desktop console</source>
        <translation>登录桌面控制台</translation>
    </message>
    <message id="console.question">
        <source>A program on this machine asks to act as %1, with all of your rights. Allow it only if you have just asked for this in the console.</source>
        <translation>本机上的一个程序请求以 %1 的身份及您的全部权限进行操作。仅当您刚刚在控制台中发起此请求时才允许。</translation>
    </message>
    <message id="console.allow">
        <source>Allow</source>
        <translation>允许</translation>
    </message>
    <message id="console.deny">
        <source>Refuse</source>
        <translation>拒绝</translation>
    </message>
    <message id="console.badLink">
        <source>This link was not made by a console, or is cut off. Begin again in the console.</source>
        <translation>此链接不是由控制台生成的，或已被截断。请在控制台中重新开始。</translation>
    </message>
    <message id="trash.title">
        <source>Recently deleted</source>
        <translation>最近删除</translation>
    </message>
    <message id="trash.about">
        <source>Deleted dashboards and folders can be restored for 30 days.</source>
        <translation>已删除的仪表板和文件夹可在 30 天内还原。</translation>
    </message>
    <message id="trash.folder">
        <source>Folder</source>
        <translation>文件夹</translation>
    </message>
    <message id="trash.deletedAt">
        <source>Deleted</source>
        <translation>删除时间</translation>
    </message>
    <message id="trash.deletedBy">
        <source>Deleted by</source>
        <translation>删除者</translation>
    </message>
    <message id="trash.restore">
        <source>Restore</source>
        <translation>还原</translation>
    </message>
    <message id="trash.restoreTitle">
        <source>Restore “%1”?</source>
        <translation>还原“%1”？</translation>
    </message>
    <message id="trash.effect">
        <source>It comes back with its permissions, versions, annotations and stars.</source>
        <translation>其权限、版本、标注和收藏将一并还原。</translation>
    </message>
    <message id="trash.others">
        <source>Also restored: %1</source>
        <translation>同时还原：%1</translation>
    </message>
    <message id="trash.links">
        <source>Public links that work again: %1</source>
        <translation>重新生效的公开链接：%1</translation>
    </message>
    <message id="trash.pausedLinks">
        <source>Public links that stay paused: %1</source>
        <translation>保持暂停的公开链接：%1</translation>
    </message>
    <message id="trash.rules">
        <source>Alert rules that come back: %1</source>
        <translation>将还原的告警规则：%1</translation>
    </message>
    <message id="trash.restored">
        <source>Restored “%1”</source>
        <translation>已还原“%1”</translation>
    </message>
    <message id="alerting.logicOr">
        <source>or else</source>
        <translation>否则</translation>
    </message>
    <message id="alerting.compatibility">
        <source>Compatibility</source>
        <translation>兼容性</translation>
    </message>
    <message id="alerting.isLegacy">
        <source>All organisations use the legacy alerting behaviour, so that the upgrade changed no alert.</source>
        <translation>所有组织都使用旧版告警行为，因此升级没有改变任何告警。</translation>
    </message>
    <message id="alerting.isCurrent">
        <source>All organisations use the current alerting behaviour.</source>
        <translation>所有组织都使用新版告警行为。</translation>
    </message>
    <message id="alerting.currentMeans">
        <source>The current behaviour follows Grafana. It differs from the legacy behaviour in these ways:</source>
        <translation>新版行为与 Grafana 一致。它与旧版行为的区别如下：</translation>
    </message>
    <message id="alerting.currentFolderLabel">
        <source>The label grafana_folder is the path of the folder, such as Prod/Database, instead of its title.</source>
        <translation>标签 grafana_folder 是文件夹的路径（如 Prod/Database），而不是其标题。</translation>
    </message>
    <message id="alerting.currentValue">
        <source>In labels and annotations, $value is the number of the query if a rule has one instant query.</source>
        <translation>如果规则只有一个瞬时查询，标签和注解中的 $value 就是该查询返回的数值。</translation>
    </message>
    <message id="alerting.currentFiles">
        <source>In rule files, a slash in the folder separates subfolders. In their labels, $$ is a dollar sign and environment variables are expanded.</source>
        <translation>在规则文件中，文件夹名称里的斜杠用于分隔子文件夹。在其标签中，$$ 表示美元符号，环境变量会被展开。</translation>
    </message>
    <message id="alerting.currentEmail">
        <source>An e-mail contact point without the setting singleEmail sends one e-mail to each address.</source>
        <translation>未设置 singleEmail 的电子邮件联络点会向每个地址各发送一封邮件。</translation>
    </message>
    <message id="alerting.useCurrent">
        <source>Use the current behaviour</source>
        <translation>使用新版行为</translation>
    </message>
    <message id="alerting.useLegacy">
        <source>Use the legacy behaviour</source>
        <translation>使用旧版行为</translation>
    </message>
    <message id="alerting.switchEffect">
        <source>Alerts whose labels change are resolved and fire again. Check the policies and silences that match those labels first. Provisioning files are applied again.</source>
        <translation>标签发生变化的告警会先恢复再重新触发。请先检查匹配这些标签的策略和静默。预配文件将重新应用。</translation>
    </message>
    <message id="alerting.olderNodes">
        <source>Upgrade or stop these nodes before you change the behaviour: %1</source>
        <translation>更改行为前，请先升级或停止这些节点：%1</translation>
    </message>
    <message id="datasources.warningWord">
        <source>Warning.</source>
        <translation>警告。</translation>
    </message>
    <message id="alerting.currentNoData">
        <source>A series without a value raises an alert DatasourceNoData. Functions such as abs and round return NaN for null.</source>
        <translation>没有值的序列会触发 DatasourceNoData 告警。abs、round 等函数对 null 返回 NaN。</translation>
    </message>
    <message id="alerting.currentLabels">
        <source>Alerts have no empty labels. In annotations, $labels does not contain the labels of the rule.</source>
        <translation>告警不含空标签。在注解中，$labels 不包含规则的标签。</translation>
    </message>
    <message id="alerting.currentClassic">
        <source>For a classic condition, $values contains only the series that match.</source>
        <translation>对于经典条件，$values 只包含满足条件的序列。</translation>
    </message>
    <message id="alerting.currentSeries">
        <source>Alerts from Graphite and Flux queries have the same labels as in Grafana.</source>
        <translation>来自 Graphite 和 Flux 查询的告警，其标签与 Grafana 中的相同。</translation>
    </message>
    <message id="alerting.currentQueries">
        <source>The query type of a Loki query overrides its setting instant. An incomplete InfluxQL result is an error.</source>
        <translation>Loki 查询的查询类型优先于其 instant 设置。不完整的 InfluxQL 结果视为错误。</translation>
    </message>
</context>
<context>
    <name>AccessTexts</name>
    <message>
        <source>Tokens</source>
        <translation>令牌</translation>
    </message>
    <message>
        <source>Teams</source>
        <translation>团队</translation>
    </message>
    <message>
        <source>Members</source>
        <translation>成员</translation>
    </message>
    <message>
        <source>Permissions on folders</source>
        <translation>文件夹权限</translation>
    </message>
    <message>
        <source>Permissions on dashboards</source>
        <translation>仪表板权限</translation>
    </message>
    <message>
        <source>Field</source>
        <translation>字段</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>Login</source>
        <translation>用户名</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>E-mail</source>
        <translation>邮箱</translation>
    </message>
    <message>
        <source>Server administrator</source>
        <translation>服务器管理员</translation>
    </message>
    <message>
        <source>Yes</source>
        <translation>是</translation>
    </message>
    <message>
        <source>No</source>
        <translation>否</translation>
    </message>
    <message>
        <source>Created</source>
        <translation>创建时间</translation>
    </message>
    <message>
        <source>Changed</source>
        <translation>已更改</translation>
    </message>
    <message>
        <source>Organisation</source>
        <translation>组织</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>角色</translation>
    </message>
    <message>
        <source>Invited by</source>
        <translation>邀请人</translation>
    </message>
    <message>
        <source>Role in the team</source>
        <translation>团队中的角色</translation>
    </message>
    <message>
        <source>Member</source>
        <translation>成员</translation>
    </message>
    <message>
        <source>This console</source>
        <translation>此控制台</translation>
    </message>
    <message>
        <source>Console</source>
        <translation>控制台</translation>
    </message>
    <message>
        <source>Other program</source>
        <translation>其他程序</translation>
    </message>
    <message>
        <source>User</source>
        <translation>用户</translation>
    </message>
    <message>
        <source>Client</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>地址</translation>
    </message>
    <message>
        <source>Signed in</source>
        <translation>登录时间</translation>
    </message>
    <message>
        <source>Last seen</source>
        <translation>最近活动</translation>
    </message>
    <message>
        <source>Expired on %1</source>
        <translation>已于 %1 过期</translation>
    </message>
    <message>
        <source>Expires in %1</source>
        <translation>%1 后过期</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>First expiry</source>
        <translation>最早过期</translation>
    </message>
    <message>
        <source>Expiry</source>
        <translation>过期时间</translation>
    </message>
    <message>
        <source>Last used</source>
        <translation>上次使用</translation>
    </message>
    <message>
        <source>View</source>
        <comment>permission</comment>
        <translation>查看</translation>
    </message>
    <message>
        <source>Edit</source>
        <comment>permission</comment>
        <translation>编辑</translation>
    </message>
    <message>
        <source>Admin</source>
        <comment>permission</comment>
        <translation>管理</translation>
    </message>
    <message>
        <source>Permission</source>
        <translation>权限</translation>
    </message>
    <message>
        <source>Given to</source>
        <translation>授予对象</translation>
    </message>
    <message>
        <source>Given on</source>
        <translation>授予位置</translation>
    </message>
    <message>
        <source>The team %1</source>
        <translation>团队 %1</translation>
    </message>
    <message>
        <source>This account</source>
        <translation>此账号</translation>
    </message>
    <message>
        <source>The role %1, by default</source>
        <translation>角色 %1（默认）</translation>
    </message>
    <message>
        <source>The role %1</source>
        <translation>角色 %1</translation>
    </message>
    <message>
        <source>This one itself</source>
        <translation>该对象本身</translation>
    </message>
    <message>
        <source>The folder %1</source>
        <translation>文件夹 %1</translation>
    </message>
    <message>
        <source>%1 in all</source>
        <translation>共 %1 个</translation>
    </message>
    <message>
        <source>%1: %2.</source>
        <translation>%1：%2。</translation>
    </message>
    <message>
        <source>Nothing depends on it.</source>
        <translation>没有任何内容依赖它。</translation>
    </message>
    <message>
        <source>Add service account</source>
        <translation>添加服务账号</translation>
    </message>
    <message>
        <source>Rename to %1</source>
        <translation>重命名为 %1</translation>
    </message>
    <message>
        <source>Role: %1 → %2</source>
        <translation>角色：%1 → %2</translation>
    </message>
    <message>
        <source>Disable</source>
        <translation>禁用</translation>
    </message>
    <message>
        <source>Enable</source>
        <translation>启用</translation>
    </message>
    <message>
        <source>Delete service account</source>
        <translation>删除服务账号</translation>
    </message>
    <message>
        <source>Cannot be undone.</source>
        <translation>无法撤销。</translation>
    </message>
    <message>
        <source>Add the token %1</source>
        <translation>添加令牌 %1</translation>
    </message>
    <message>
        <source>Delete the token %1</source>
        <translation>删除令牌 %1</translation>
    </message>
    <message>
        <source>Programs that use it are refused from then on.</source>
        <translation>此后使用它的程序将被拒绝。</translation>
    </message>
    <message>
        <source>Line %1: a quotation mark is never closed.</source>
        <translation>第 %1 行：引号未闭合。</translation>
    </message>
    <message>
        <source>Nobody in this organisation has the login %1.</source>
        <translation>此组织中没有用户名为 %1 的用户。</translation>
    </message>
    <message>
        <source>Add to the team %1</source>
        <translation>加入团队 %1</translation>
    </message>
    <message>
        <source>Remove from the team %1</source>
        <translation>从团队 %1 移除</translation>
    </message>
    <message>
        <source>Add team</source>
        <translation>添加团队</translation>
    </message>
    <message>
        <source>Delete team</source>
        <translation>删除团队</translation>
    </message>
    <message>
        <source>Make admin of the team %1</source>
        <translation>设为团队 %1 的管理员</translation>
    </message>
    <message>
        <source>Make plain member of the team %1</source>
        <translation>设为团队 %1 的普通成员</translation>
    </message>
    <message>
        <source>Remove from %1</source>
        <translation>从 %1 移除</translation>
    </message>
    <message>
        <source>The account stays.</source>
        <translation>账号会保留。</translation>
    </message>
    <message>
        <source>Add to %1 as %2</source>
        <translation>以 %2 身份加入 %1</translation>
    </message>
    <message>
        <source>Role in %1: %2 → %3</source>
        <translation>在 %1 中的角色：%2 → %3</translation>
    </message>
    <message>
        <source>Add user</source>
        <translation>添加用户</translation>
    </message>
    <message>
        <source>Add user as %1</source>
        <translation>添加用户，角色为 %1</translation>
    </message>
    <message>
        <source>Change the profile: %1</source>
        <translation>更改个人资料：%1</translation>
    </message>
    <message>
        <source>Set password</source>
        <translation>设置密码</translation>
    </message>
    <message>
        <source>Sign out everywhere</source>
        <translation>在所有设备上退出登录</translation>
    </message>
    <message>
        <source>All sessions of this user end.</source>
        <translation>此用户的所有会话都将结束。</translation>
    </message>
    <message>
        <source>Delete user</source>
        <translation>删除用户</translation>
    </message>
    <message>
        <source>Revoke the session of %1 at %2</source>
        <translation>撤销来自 %2 的 %1 会话</translation>
    </message>
    <message>
        <source>Invite as %1</source>
        <translation>邀请为 %1</translation>
    </message>
    <message>
        <source>Revoke invitation</source>
        <translation>撤销邀请</translation>
    </message>
    <message>
        <source>Its link stops working.</source>
        <translation>其链接将失效。</translation>
    </message>
    <message>
        <source>Line %1: there is no team “%2”. Add it first.</source>
        <translation>第 %1 行：没有团队“%2”。请先添加。</translation>
    </message>
    <message>
        <source>Line %1: %2</source>
        <translation>第 %1 行：%2</translation>
    </message>
    <message>
        <source>%1 is “%2”, expected %3.</source>
        <translation>%1 为“%2”，应为 %3。</translation>
    </message>
    <message>
        <source>the number of cells is %1, expected %2.</source>
        <translation>单元格数为 %1，应为 %2。</translation>
    </message>
    <message>
        <source>Expected a login or an e-mail address.</source>
        <translation>请输入用户名或邮箱地址。</translation>
    </message>
    <message>
        <source>two columns mean %1, expected one.</source>
        <translation>有两列表示 %1，应只有一列。</translation>
    </message>
    <message>
        <source>%1 is in line %2 already.</source>
        <translation>%1 已出现在第 %2 行。</translation>
    </message>
    <message>
        <source>Expected at most %1 users.</source>
        <translation>最多应有 %1 个用户。</translation>
    </message>
    <message>
        <source>Expected CSV with a line that names the columns, among them login or email.</source>
        <translation>应为带列名行的 CSV，列名中须有 login 或 email。</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Holds for</source>
        <translation>适用范围</translation>
    </message>
    <message>
        <source>The folder and all that is in it</source>
        <translation>文件夹及其全部内容</translation>
    </message>
    <message>
        <source>This dashboard</source>
        <translation>此仪表板</translation>
    </message>
    <message>
        <source>%1 was changed meanwhile from “%2” to “%3”.</source>
        <translation>%1 已在此期间从“%2”改为“%3”。</translation>
    </message>
    <message>
        <source>Try again to overwrite that.</source>
        <translation>再试一次将覆盖该更改。</translation>
    </message>
    <message>
        <source>E-mail: %1 → %2</source>
        <translation>邮箱：%1 → %2</translation>
    </message>
</context>
<context>
    <name>Alarms</name>
    <message>
        <source>No node answers</source>
        <translation>没有节点响应</translation>
    </message>
    <message>
        <source>The database is gone</source>
        <translation>数据库不可用</translation>
    </message>
    <message>
        <source>No node is ready</source>
        <translation>没有节点就绪</translation>
    </message>
    <message>
        <source>A certificate keeps it from being watched</source>
        <translation>证书问题导致无法监视</translation>
    </message>
    <message>
        <source>A message waits too long</source>
        <translation>有消息等待过久</translation>
    </message>
    <message>
        <source>Up</source>
        <translation>正常</translation>
    </message>
    <message>
        <source>My network</source>
        <translation>我的网络</translation>
    </message>
    <message>
        <source>All clusters vanished at once, so this computer has probably lost its network.</source>
        <translation>所有集群同时失联，这台计算机很可能已断网。</translation>
    </message>
    <message>
        <source>It is back.</source>
        <translation>已恢复。</translation>
    </message>
    <message>
        <source>The trouble is over.</source>
        <translation>故障已结束。</translation>
    </message>
    <message>
        <source>%1. %2</source>
        <translation>%1。%2</translation>
    </message>
</context>
<context>
    <name>AlertRules</name>
    <message>
        <source>%1 firing, %2 pending, %3 in all</source>
        <translation>告警中 %1，待触发 %2，共 %3</translation>
    </message>
    <message>
        <source>File</source>
        <translation>文件</translation>
    </message>
    <message>
        <source>Dashboard</source>
        <translation>仪表板</translation>
    </message>
    <message>
        <source>A provisioning file defines this rule. Change it there; the next reading of the file would undo any other change.</source>
        <translation>此规则由预配文件定义。请在文件中修改；下次读取该文件会撤销其他任何修改。</translation>
    </message>
    <message>
        <source>This rule follows the alert of a panel. Change it in the dashboard; here it can only be paused.</source>
        <translation>此规则跟随面板的告警。请在仪表板中修改；此处只能暂停。</translation>
    </message>
    <message>
        <source>A tool defines this rule through the provisioning API. Change it there.</source>
        <translation>此规则由工具通过预配 API 定义。请在那里修改。</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>Rule</source>
        <translation>规则</translation>
    </message>
    <message>
        <source>Group</source>
        <translation>分组</translation>
    </message>
    <message>
        <source>Evaluated</source>
        <translation>上次评估</translation>
    </message>
    <message>
        <source>Instances</source>
        <translation>实例</translation>
    </message>
    <message>
        <source>Silenced</source>
        <translation>已静默</translation>
    </message>
    <message>
        <source>Origin</source>
        <translation>来源</translation>
    </message>
    <message>
        <source>Labels</source>
        <translation>标签</translation>
    </message>
    <message>
        <source>Since</source>
        <translation>开始于</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>Kept quiet</source>
        <translation>不通知</translation>
    </message>
    <message>
        <source>Inhibited</source>
        <translation>已抑制</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Before</source>
        <translation>之前</translation>
    </message>
    <message>
        <source>After</source>
        <translation>之后</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>Receiver</source>
        <translation>接收方</translation>
    </message>
    <message>
        <source>Why?</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>Step</source>
        <translation>步骤</translation>
    </message>
    <message>
        <source>Data source</source>
        <translation>数据源</translation>
    </message>
    <message>
        <source>Time range</source>
        <translation>时间范围</translation>
    </message>
    <message>
        <source>Query</source>
        <translation>查询</translation>
    </message>
    <message>
        <source>%1 (condition)</source>
        <translation>%1（条件）</translation>
    </message>
    <message>
        <source>Expression</source>
        <translation>表达式</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>How long its queries took on the node that answers</source>
        <translation>其查询在应答节点上的耗时</translation>
    </message>
    <message>
        <source>Every %1</source>
        <translation>每 %1</translation>
    </message>
    <message>
        <source>Overdue</source>
        <translation>已逾期</translation>
    </message>
    <message>
        <source>in %1</source>
        <translation>%1 后</translation>
    </message>
    <message>
        <source>For</source>
        <translation>持续</translation>
    </message>
    <message>
        <source>By</source>
        <translation>记录节点</translation>
    </message>
    <message>
        <source>Took</source>
        <translation>耗时</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>下次</translation>
    </message>
</context>
<context>
    <name>Alerting</name>
    <message>
        <source>Sent</source>
        <translation>已发送</translation>
    </message>
    <message>
        <source>Queued</source>
        <translation>排队中</translation>
    </message>
    <message>
        <source>About to be sent</source>
        <translation>即将发送</translation>
    </message>
    <message>
        <source>Being sent</source>
        <translation>发送中</translation>
    </message>
    <message>
        <source>Delivery unknown</source>
        <translation>送达情况未知</translation>
    </message>
    <message>
        <source>Dead</source>
        <translation>已放弃</translation>
    </message>
    <message>
        <source>Superseded</source>
        <translation>已被取代</translation>
    </message>
    <message>
        <source>Firing</source>
        <translation>告警中</translation>
    </message>
    <message>
        <source>Resolved</source>
        <translation>已恢复</translation>
    </message>
    <message>
        <source>Still firing</source>
        <translation>仍在告警</translation>
    </message>
    <message>
        <source>Test</source>
        <translation>测试</translation>
    </message>
    <message>
        <source>Delivered</source>
        <translation>已送达</translation>
    </message>
    <message>
        <source>Not delivered</source>
        <translation>未送达</translation>
    </message>
    <message>
        <source>Rejected</source>
        <translation>被拒绝</translation>
    </message>
    <message>
        <source>No clear answer</source>
        <translation>无明确响应</translation>
    </message>
    <message>
        <source>The node fell silent</source>
        <translation>节点失联</translation>
    </message>
    <message>
        <source>Settled by a person</source>
        <translation>已人工处理</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>Rules evaluated</source>
        <translation>评估的规则</translation>
    </message>
    <message>
        <source>Shards written</source>
        <translation>写入的分片</translation>
    </message>
    <message>
        <source>Heartbeat</source>
        <translation>心跳</translation>
    </message>
    <message>
        <source>Group of rules</source>
        <translation>规则分组</translation>
    </message>
    <message>
        <source>Rules</source>
        <translation>规则</translation>
    </message>
    <message>
        <source>States written by</source>
        <translation>状态写入节点</translation>
    </message>
    <message>
        <source>Evaluated</source>
        <translation>上次评估</translation>
    </message>
    <message>
        <source>nobody yet</source>
        <translation>暂无</translation>
    </message>
    <message>
        <source>%1 ago</source>
        <translation>%1前</translation>
    </message>
    <message>
        <source>%1, perhaps twice</source>
        <translation>%1，可能重复</translation>
    </message>
    <message>
        <source>Decided</source>
        <translation>决定时间</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>消息</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>类型</translation>
    </message>
    <message>
        <source>Receiver</source>
        <translation>接收方</translation>
    </message>
    <message>
        <source>Sent by</source>
        <translation>发送节点</translation>
    </message>
    <message>
        <source>Tries</source>
        <translation>尝试次数</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>Withheld</source>
        <translation>未发出</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>错误</translation>
    </message>
    <message>
        <source>No data</source>
        <translation>无数据</translation>
    </message>
    <message>
        <source>Recovering</source>
        <translation>恢复中</translation>
    </message>
    <message>
        <source>Active</source>
        <translation>已启用</translation>
    </message>
    <message>
        <source>Scheduled</source>
        <translation>已计划</translation>
    </message>
    <message>
        <source>Pending</source>
        <translation>待触发</translation>
    </message>
    <message>
        <source>Normal</source>
        <translation>正常</translation>
    </message>
    <message>
        <source>Recording</source>
        <translation>记录中</translation>
    </message>
    <message>
        <source>Paused</source>
        <translation>已暂停</translation>
    </message>
    <message>
        <source>Expired</source>
        <translation>已过期</translation>
    </message>
    <message>
        <source>Sending</source>
        <translation>发送中</translation>
    </message>
    <message>
        <source>Perhaps twice</source>
        <translation>可能重复</translation>
    </message>
    <message>
        <source>Clock</source>
        <translation>时钟</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>版本</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>After</source>
        <translation>间隔</translation>
    </message>
    <message>
        <source>Step</source>
        <translation>步骤</translation>
    </message>
    <message>
        <source>Decided to tell %1</source>
        <translation>决定通知 %1</translation>
    </message>
    <message>
        <source>Try %1: begins to send</source>
        <translation>第 %1 次尝试：开始发送</translation>
    </message>
    <message>
        <source>Try %1: %2</source>
        <translation>第 %1 次尝试：%2</translation>
    </message>
    <message>
        <source>Earlier tabs</source>
        <translation>前面的选项卡</translation>
    </message>
    <message>
        <source>Later tabs</source>
        <translation>后面的选项卡</translation>
    </message>
</context>
<context>
    <name>AuditFilterTexts</name>
    <message>
        <source>%1 is &quot;%2&quot;, expected 2026-12-24 or 2026-12-24 18:00.</source>
        <translation>%1 为“%2”，应为 2026-12-24 或 2026-12-24 18:00。</translation>
    </message>
    <message>
        <source>From</source>
        <translation>从</translation>
    </message>
    <message>
        <source>To</source>
        <translation>至</translation>
    </message>
</context>
<context>
    <name>AuditRows</name>
    <message>
        <source>Done</source>
        <translation>已完成</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>失败</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>When</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Who</source>
        <translation>操作者</translation>
    </message>
    <message>
        <source>What</source>
        <translation>内容</translation>
    </message>
    <message>
        <source>Object</source>
        <translation>对象</translation>
    </message>
    <message>
        <source>Where</source>
        <translation>位置</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>%1, from %2</source>
        <translation>%1，来自 %2</translation>
    </message>
    <message>
        <source>Trace</source>
        <translation>跟踪</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Member</source>
        <translation>字段</translation>
    </message>
    <message>
        <source>Before</source>
        <translation>之前</translation>
    </message>
    <message>
        <source>After</source>
        <translation>之后</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>变更</translation>
    </message>
</context>
<context>
    <name>Bin</name>
    <message>
        <source>Bring back %1</source>
        <translation>找回 %1</translation>
    </message>
    <message>
        <source>%1 is not in the bin.</source>
        <translation>%1 不在回收站中。</translation>
    </message>
</context>
<context>
    <name>Canvas</name>
    <message>
        <source>%1 more</source>
        <translation>还有 %1 项</translation>
    </message>
    <message>
        <source>No data</source>
        <translation>无数据</translation>
    </message>
    <message>
        <source>This list is shown in the browser only.</source>
        <translation>此列表仅在浏览器中显示。</translation>
    </message>
    <message>
        <source>%1 of %2 rows</source>
        <translation>%1 行，共 %2 行</translation>
    </message>
    <message>
        <source>Page %1 of %2</source>
        <translation>第 %1 页，共 %2 页</translation>
    </message>
    <message>
        <source>%1 to %2 (%3)</source>
        <translation>%1 至 %2（%3）</translation>
    </message>
    <message>
        <source>Left out: the dashboard has too many panels for one picture.</source>
        <translation>已略去：仪表板的面板太多，一张图片放不下。</translation>
    </message>
</context>
<context>
    <name>ClusterRows</name>
    <message>
        <source>Ready</source>
        <translation>就绪</translation>
    </message>
    <message>
        <source>Starting</source>
        <translation>启动中</translation>
    </message>
    <message>
        <source>Draining</source>
        <translation>排空中</translation>
    </message>
    <message>
        <source>Gone, %1</source>
        <translation>失联，%1</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>Shards</source>
        <translation>分片</translation>
    </message>
    <message>
        <source>CPU, %</source>
        <translation>CPU（%）</translation>
    </message>
    <message>
        <source>Memory, MB</source>
        <translation>内存（MB）</translation>
    </message>
    <message>
        <source>Requests/s</source>
        <translation>请求数/秒</translation>
    </message>
    <message>
        <source>p95, ms</source>
        <translation>p95（ms）</translation>
    </message>
    <message>
        <source>Heartbeat</source>
        <translation>心跳</translation>
    </message>
    <message>
        <source>Clock, ms</source>
        <translation>时钟偏差（ms）</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>版本</translation>
    </message>
    <message>
        <source>Up for</source>
        <translation>运行时长</translation>
    </message>
    <message>
        <source>%1. You are here.</source>
        <translation>%1。当前所在节点。</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Event</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>Finding</source>
        <translation>诊断结果</translation>
    </message>
    <message>
        <source>What to do</source>
        <translation>处理建议</translation>
    </message>
</context>
<context>
    <name>CommandLine</name>
    <message>
        <source>--%1: %2 cannot be read: %3</source>
        <translation>--%1：无法读取 %2：%3</translation>
    </message>
    <message>
        <source>--%1: the first line of %2 is empty</source>
        <translation>--%1：%2 的第一行为空</translation>
    </message>
    <message>
        <source>--%1 and --%2: expected one of them</source>
        <translation>--%1 和 --%2：只能指定其中一个</translation>
    </message>
    <message>
        <source>--code: expected -, since others see the arguments of programs; or use --code-file</source>
        <translation>--code：应为 -，因为他人能看到程序的参数；也可使用 --code-file</translation>
    </message>
    <message>
        <source>--password-file: expected --user, too</source>
        <translation>--password-file：还需要指定 --user</translation>
    </message>
    <message>
        <source>--size is &quot;%1&quot;, expected one like 1600x1000</source>
        <translation>--size 的值为“%1”，应形如 1600x1000</translation>
    </message>
    <message>
        <source>--look is &quot;%1&quot;, expected light, dark or contrast</source>
        <translation>--look 的值为“%1”，应为 light、dark 或 contrast</translation>
    </message>
    <message>
        <source>--page is &quot;%1&quot;, expected one of %2</source>
        <translation>--page 的值为“%1”，应为下列之一：%2</translation>
    </message>
    <message>
        <source>unknown argument &quot;%1&quot;, see --help</source>
        <translation>未知参数“%1”，参见 --help</translation>
    </message>
    <message>
        <source>--language is &quot;%1&quot;, expected one of %2</source>
        <translation>--language 的值为“%1”，应为下列之一：%2</translation>
    </message>
    <message>
        <source>%1 See --help.</source>
        <translation>%1 参见 --help。</translation>
    </message>
    <message>
        <source>--profile: expected a name, and no --connect</source>
        <translation>--profile：应为一个名称，且不带 --connect</translation>
    </message>
    <message>
        <source>--picture: expected a file, and --connect or --profile</source>
        <translation>--picture：应为一个文件，并带 --connect 或 --profile</translation>
    </message>
    <message>
        <source>A password, token or code: expected --connect or --profile, too</source>
        <translation>密码、令牌或代码：还应带 --connect 或 --profile</translation>
    </message>
    <message>
        <source>Usage: metrics-dashboard-console [options] [mdash://PROFILE/PAGE?object=…&amp;filter=…]

Shows and administers a cluster of Metrics Dashboard. Any of its nodes will do.

Options:
  --profile NAME         a cluster of the list; default: the last one, unless it is production
  --readonly             change nothing in any cluster
  --tray                 open no window, only watch from the tray
  --connect URL          a node, such as https://node-a:3000
  --user NAME            who signs in, with --password-file
  --password-file FILE   its first line is the password
  --token-file FILE      its first line is the token of a service account
  --code-file FILE       its first line is a one-time code; --code - reads it from standard input
  --page PAGE            %1
  --picture FILE         save the page as PNG as soon as its data is there, and end
  --size WIDTHxHEIGHT    of the window, such as 1600x1000
  --look NAME            light, dark or contrast; default: as chosen in the menu, else as the desktop
  --language TAG         %2; default: as chosen in the menu, else as the desktop
  --help, --version

An address opens a cluster of the list, but never one of production.
Without a screen: QT_QPA_PLATFORM=offscreen
</source>
        <translation>用法：metrics-dashboard-console [选项] [mdash://配置/页面?object=…&amp;filter=…]

查看和管理 Metrics Dashboard 集群。连接其中任一节点即可。

选项：
  --profile NAME         列表中的一个集群；默认：上次的集群，生产环境除外
  --readonly             不更改任何集群
  --tray                 不打开窗口，仅在托盘中监视
  --connect URL          节点地址，例如 https://node-a:3000
  --user NAME            登录用户，与 --password-file 一起使用
  --password-file FILE   文件的第一行是密码
  --token-file FILE      文件的第一行是服务账号的令牌
  --code-file FILE       文件的第一行是一次性登录码；--code - 表示从标准输入读取
  --page PAGE            %1
  --picture FILE         数据就绪后立即将页面保存为 PNG，然后退出
  --size WIDTHxHEIGHT    窗口大小，例如 1600x1000
  --look NAME            light、dark 或 contrast；默认使用菜单中的选择，否则跟随桌面
  --language TAG         %2；默认使用菜单中的选择，否则跟随桌面
  --help, --version

地址可打开列表中的集群，但不会打开生产环境的集群。
没有显示器时：QT_QPA_PLATFORM=offscreen
</translation>
    </message>
    <message>
        <source>An address: expected no --profile, --connect or --page</source>
        <translation>使用地址时：不应同时指定 --profile、--connect 或 --page</translation>
    </message>
</context>
<context>
    <name>Commands</name>
    <message>
        <source>&amp;Clusters…</source>
        <translation>集群(&amp;C)…</translation>
    </message>
    <message>
        <source>&amp;Open writing…</source>
        <translation>开启写入(&amp;O)…</translation>
    </message>
    <message>
        <source>C&amp;lose writing</source>
        <translation>关闭写入(&amp;L)</translation>
    </message>
    <message>
        <source>Open in a new &amp;tab</source>
        <translation>在新选项卡中打开(&amp;T)</translation>
    </message>
    <message>
        <source>Close t&amp;ab</source>
        <translation>关闭选项卡(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Reopen the closed tab</source>
        <translation>重新打开关闭的选项卡(&amp;R)</translation>
    </message>
    <message>
        <source>Close &amp;window</source>
        <translation>关闭窗口(&amp;W)</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>退出(&amp;Q)</translation>
    </message>
    <message>
        <source>Copy as &amp;TSV</source>
        <translation>复制为 TSV(&amp;T)</translation>
    </message>
    <message>
        <source>Copy as &amp;JSON</source>
        <translation>复制为 JSON(&amp;J)</translation>
    </message>
    <message>
        <source>Copy as &amp;Markdown</source>
        <translation>复制为 Markdown(&amp;M)</translation>
    </message>
    <message>
        <source>Copy the &amp;address</source>
        <translation>复制地址(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Refresh</source>
        <translation>刷新(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Pause</source>
        <translation>暂停(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Inspector</source>
        <translation>检查器(&amp;I)</translation>
    </message>
    <message>
        <source>&amp;Jobs</source>
        <translation>任务(&amp;J)</translation>
    </message>
    <message>
        <source>Columns and &amp;order…</source>
        <translation>列和排序(&amp;O)…</translation>
    </message>
    <message>
        <source>Lar&amp;ger text</source>
        <translation>放大文字(&amp;G)</translation>
    </message>
    <message>
        <source>S&amp;maller text</source>
        <translation>缩小文字(&amp;M)</translation>
    </message>
    <message>
        <source>Text of &amp;usual size</source>
        <translation>默认文字大小(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Take a layout…</source>
        <translation>应用布局(&amp;T)…</translation>
    </message>
    <message>
        <source>&amp;Save the layout…</source>
        <translation>保存布局(&amp;S)…</translation>
    </message>
    <message>
        <source>Re&amp;move a layout…</source>
        <translation>移除布局(&amp;M)…</translation>
    </message>
    <message>
        <source>&amp;Reset the layout</source>
        <translation>重置布局(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Back</source>
        <translation>后退(&amp;B)</translation>
    </message>
    <message>
        <source>&amp;Forward</source>
        <translation>前进(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Next tab</source>
        <translation>下一个选项卡(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Previous tab</source>
        <translation>上一个选项卡(&amp;P)</translation>
    </message>
    <message>
        <source>Go to an &amp;address…</source>
        <translation>转到地址(&amp;A)…</translation>
    </message>
    <message>
        <source>&amp;Search or run…</source>
        <translation>搜索或运行(&amp;S)…</translation>
    </message>
    <message>
        <source>&amp;Keys</source>
        <translation>按键(&amp;K)</translation>
    </message>
    <message>
        <source>One of the first nine pages</source>
        <translation>前九个页面之一</translation>
    </message>
    <message>
        <source>Filter the list</source>
        <translation>筛选列表</translation>
    </message>
    <message>
        <source>Clear the filter</source>
        <translation>清除筛选</translation>
    </message>
    <message>
        <source>Select all rows</source>
        <translation>选择所有行</translation>
    </message>
    <message>
        <source>Copy the selected rows</source>
        <translation>复制所选行</translation>
    </message>
    <message>
        <source>Inspect the row</source>
        <translation>检查该行</translation>
    </message>
    <message>
        <source>Log of this &amp;window</source>
        <translation>此窗口的日志(&amp;W)</translation>
    </message>
    <message>
        <source>Create a &amp;support bundle…</source>
        <translation>创建支持包(&amp;S)…</translation>
    </message>
</context>
<context>
    <name>ContactPointForm</name>
    <message>
        <source>Stored, and not shown</source>
        <translation>已保存，不予显示</translation>
    </message>
    <message>
        <source>Remove the stored value: %1</source>
        <translation>移除已存储的值：%1</translation>
    </message>
    <message>
        <source>%1 (required)</source>
        <translation>%1（必填）</translation>
    </message>
    <message>
        <source>The next integration</source>
        <translation>下一个集成</translation>
    </message>
    <message>
        <source>Default (%1)</source>
        <translation>默认（%1）</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>类型</translation>
    </message>
    <message>
        <source>Integration %1</source>
        <translation>集成 %1</translation>
    </message>
    <message>
        <source>Tell when alerts resolve</source>
        <translation>告警恢复时通知</translation>
    </message>
    <message>
        <source>Send a test</source>
        <translation>发送测试消息</translation>
    </message>
    <message>
        <source>Remove integration %1</source>
        <translation>移除集成 %1</translation>
    </message>
    <message>
        <source>Add integration</source>
        <translation>添加集成</translation>
    </message>
</context>
<context>
    <name>DashboardChanges</name>
    <message>
        <source>Row %1</source>
        <translation>行 %1</translation>
    </message>
    <message>
        <source>Panel %1</source>
        <translation>面板 %1</translation>
    </message>
    <message>
        <source>Variable %1</source>
        <translation>变量 %1</translation>
    </message>
    <message>
        <source>Layout</source>
        <translation>布局</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>设置</translation>
    </message>
    <message>
        <source>query %1</source>
        <translation>查询 %1</translation>
    </message>
    <message>
        <source>place or size</source>
        <translation>位置或大小</translation>
    </message>
    <message>
        <source>The two cannot be merged, since one of them went to another schema.</source>
        <translation>两者无法合并，因为其中之一已改用另一种架构。</translation>
    </message>
</context>
<context>
    <name>DashboardFiles</name>
    <message>
        <source>The answer has no dashboard.</source>
        <translation>响应中没有仪表板。</translation>
    </message>
    <message>
        <source>Expected a dashboard with a title.</source>
        <translation>应为带标题的仪表板。</translation>
    </message>
    <message>
        <source>It is no file.</source>
        <translation>这不是文件。</translation>
    </message>
    <message>
        <source>It has %1, expected at most 16 MiB.</source>
        <translation>其大小为 %1，最多应为 16 MiB。</translation>
    </message>
    <message>
        <source>It is no dashboard: %1</source>
        <translation>这不是仪表板：%1</translation>
    </message>
    <message>
        <source>The title has %1 characters, expected at most 255.</source>
        <translation>标题有 %1 个字符，最多应为 255 个。</translation>
    </message>
    <message>
        <source>uid is %1, expected at most 40 letters, digits, - and _.</source>
        <translation>uid 为 %1，应为最多 40 个字母、数字、- 和 _。</translation>
    </message>
    <message>
        <source>That is too much at once: expected at most 5,000 files of 256 MiB in all.</source>
        <translation>一次导入过多：最多应为 5,000 个文件，共 256 MiB。</translation>
    </message>
    <message>
        <source>Expected a comma, a name in quotation marks, or }.</source>
        <translation>应为逗号、带引号的名称或 }。</translation>
    </message>
    <message>
        <source>Expected a comma or ].</source>
        <translation>应为逗号或 ]。</translation>
    </message>
    <message>
        <source>Expected a colon after the name.</source>
        <translation>名称后应为冒号。</translation>
    </message>
    <message>
        <source>Expected no comma before a closing bracket.</source>
        <translation>右括号前不应有逗号。</translation>
    </message>
    <message>
        <source>Expected a closing quotation mark.</source>
        <translation>缺少结束引号。</translation>
    </message>
    <message>
        <source>Expected nothing after the last bracket.</source>
        <translation>最后一个括号后不应有内容。</translation>
    </message>
    <message>
        <source>Expected a value of JSON.</source>
        <translation>应为 JSON 值。</translation>
    </message>
    <message>
        <source>uid is %1, expected %2. Importing a file makes another dashboard.</source>
        <translation>uid 为 %1，应为 %2。如需另一个仪表板，请导入文件。</translation>
    </message>
</context>
<context>
    <name>DashboardSharing</name>
    <message>
        <source>Export %1 to %2</source>
        <translation>将 %1 导出到 %2</translation>
    </message>
</context>
<context>
    <name>Dashboards</name>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Tags</source>
        <translation>标记</translation>
    </message>
    <message>
        <source>%1 (draft)</source>
        <translation>%1（草稿）</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 及另外 %2 个</translation>
    </message>
    <message>
        <source>Top level</source>
        <translation>顶层</translation>
    </message>
</context>
<context>
    <name>DataSources</name>
    <message>
        <source>Tested at %1</source>
        <translation>测试于 %1</translation>
    </message>
    <message>
        <source>Works from all nodes</source>
        <translation>在所有节点上可用</translation>
    </message>
    <message>
        <source>Works from no node</source>
        <translation>在所有节点上均不可用</translation>
    </message>
    <message>
        <source>Not from %1</source>
        <translation>在 %1 上不可用</translation>
    </message>
    <message>
        <source>Nothing</source>
        <translation>不共享</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>类型</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>地址</translation>
    </message>
    <message>
        <source>Default</source>
        <translation>默认</translation>
    </message>
    <message>
        <source>Used by</source>
        <translation>使用方</translation>
    </message>
    <message>
        <source>Health</source>
        <translation>健康状况</translation>
    </message>
    <message>
        <source>%1 (provisioned)</source>
        <translation>%1（预配）</translation>
    </message>
    <message>
        <source>Yes</source>
        <translation>是</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>消息</translation>
    </message>
    <message>
        <source>Works</source>
        <translation>正常</translation>
    </message>
    <message>
        <source>Fails</source>
        <translation>失败</translation>
    </message>
    <message>
        <source>No answer</source>
        <translation>无响应</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>类型</translation>
    </message>
    <message>
        <source>Dashboard</source>
        <translation>仪表板</translation>
    </message>
    <message>
        <source>Library panel</source>
        <translation>库面板</translation>
    </message>
    <message>
        <source>Alert rule</source>
        <translation>告警规则</translation>
    </message>
    <message>
        <source>Dashboards: %1</source>
        <translation>仪表板：%1</translation>
    </message>
    <message>
        <source>Library panels: %1</source>
        <translation>库面板：%1</translation>
    </message>
    <message>
        <source>Alert rules: %1</source>
        <translation>告警规则：%1</translation>
    </message>
    <message>
        <source>perhaps more</source>
        <translation>可能还有更多</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>p95</source>
        <translation>p95</translation>
    </message>
    <message>
        <source>Errors</source>
        <translation>错误</translation>
    </message>
    <message>
        <source>Of the queries in the 15 minutes before %1.</source>
        <translation>基于 %1 之前 15 分钟内的查询。</translation>
    </message>
    <message>
        <source>At the slowest node, %1.</source>
        <translation>取自最慢的节点 %1。</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%2 的%1</translation>
    </message>
    <message>
        <source>Queries in 15 min</source>
        <translation>15 分钟内的查询</translation>
    </message>
</context>
<context>
    <name>ErrorTexts</name>
    <message>
        <source>request %1</source>
        <translation>请求 %1</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Endpoint</source>
        <translation>端点</translation>
    </message>
    <message>
        <source>HTTP status</source>
        <translation>HTTP 状态</translation>
    </message>
    <message>
        <source>Request id</source>
        <translation>请求 ID</translation>
    </message>
    <message>
        <source>Message id</source>
        <translation>消息 ID</translation>
    </message>
    <message>
        <source>Version of the console</source>
        <translation>控制台版本</translation>
    </message>
</context>
<context>
    <name>HttpLine</name>
    <message>
        <source>%1 took longer than %2 s.</source>
        <translation>%1 超过 %2 秒未响应。</translation>
    </message>
    <message>
        <source>Nothing listens at %1.</source>
        <translation>%1 上没有程序在监听。</translation>
    </message>
    <message>
        <source>The name %1 is not known.</source>
        <translation>无法解析主机名 %1。</translation>
    </message>
    <message>
        <source>%1 closed the connection.</source>
        <translation>%1 关闭了连接。</translation>
    </message>
    <message>
        <source>Nobody vouches for the certificate of %1.</source>
        <translation>%1 的证书不受信任。</translation>
    </message>
    <message>
        <source>%1 does not speak TLS as this program does.</source>
        <translation>%1 的 TLS 与本程序不兼容。</translation>
    </message>
</context>
<context>
    <name>ImportPlanner</name>
    <message>
        <source>%1 has the same uid.</source>
        <translation>%1 的 uid 相同。</translation>
    </message>
    <message>
        <source>A folder has the same title or uid.</source>
        <translation>有文件夹的标题或 uid 与之相同。</translation>
    </message>
    <message>
        <source>%1 has the same title.</source>
        <translation>%1 的标题相同。</translation>
    </message>
    <message>
        <source>It gets a uid of its own.</source>
        <translation>它将获得自己的 uid。</translation>
    </message>
    <message>
        <source>%1 keeps its folder and its history.</source>
        <translation>%1 保留其文件夹和历史记录。</translation>
    </message>
    <message>
        <source>%1 is there already.</source>
        <translation>%1 已存在。</translation>
    </message>
    <message>
        <source>No data source for %1.</source>
        <translation>%1 没有数据源。</translation>
    </message>
</context>
<context>
    <name>Incident</name>
    <message>
        <source>Gather an incident</source>
        <translation>收集事件资料</translation>
    </message>
    <message>
        <source>Export the incident to %1</source>
        <translation>将事件导出到 %1</translation>
    </message>
</context>
<context>
    <name>Language</name>
    <message>
        <source>The language changes at the next start of the console.</source>
        <translation>语言将在控制台下次启动时切换。</translation>
    </message>
    <message>
        <source>English</source>
        <extracomment>not the word for English, but the name of this file&apos;s language in its own words</extracomment>
        <translation>简体中文</translation>
    </message>
</context>
<context>
    <name>Licence</name>
    <message>
        <source>No licence.</source>
        <translation>没有许可证。</translation>
    </message>
    <message>
        <source>Valid.</source>
        <translation>有效。</translation>
    </message>
    <message>
        <source>1 day left</source>
        <translation>剩余 1 天</translation>
    </message>
    <message>
        <source>%1 days left</source>
        <translation>剩余 %1 天</translation>
    </message>
    <message>
        <source>%1 d</source>
        <translation>%1 天</translation>
    </message>
    <message>
        <source>Not valid yet.</source>
        <translation>尚未生效。</translation>
    </message>
    <message>
        <source>Expired.</source>
        <translation>已过期。</translation>
    </message>
    <message>
        <source>Not usable.</source>
        <translation>不可用。</translation>
    </message>
    <message>
        <source>Renamed.</source>
        <translation>已改名。</translation>
    </message>
    <message>
        <source>Ends soon.</source>
        <translation>即将到期。</translation>
    </message>
    <message>
        <source>History of active users</source>
        <translation>活跃用户历史</translation>
    </message>
</context>
<context>
    <name>LicenceRows</name>
    <message>
        <source>valid</source>
        <translation>有效</translation>
    </message>
    <message>
        <source>no licence</source>
        <translation>无许可证</translation>
    </message>
    <message>
        <source>has not told</source>
        <translation>尚未告知</translation>
    </message>
    <message>
        <source>expired</source>
        <translation>已过期</translation>
    </message>
    <message>
        <source>not valid yet</source>
        <translation>尚未生效</translation>
    </message>
    <message>
        <source>for another host</source>
        <translation>属于其他主机</translation>
    </message>
    <message>
        <source>not readable</source>
        <translation>无法读取</translation>
    </message>
    <message>
        <source>the same</source>
        <translation>一致</translation>
    </message>
    <message>
        <source>on its way</source>
        <translation>正在同步</translation>
    </message>
    <message>
        <source>differs</source>
        <translation>不一致</translation>
    </message>
    <message>
        <source>installed</source>
        <translation>已安装</translation>
    </message>
    <message>
        <source>removed</source>
        <translation>已移除</translation>
    </message>
    <message>
        <source>host renamed</source>
        <translation>主机已改名</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Believes</source>
        <translation>所见状态</translation>
    </message>
    <message>
        <source>Compared</source>
        <translation>比较</translation>
    </message>
    <message>
        <source>Host</source>
        <translation>主机</translation>
    </message>
    <message>
        <source>Licence number</source>
        <translation>许可证编号</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>What</source>
        <translation>内容</translation>
    </message>
    <message>
        <source>Customer</source>
        <translation>客户</translation>
    </message>
    <message>
        <source>For</source>
        <translation>授予对象</translation>
    </message>
    <message>
        <source>Valid until</source>
        <translation>有效期至</translation>
    </message>
    <message>
        <source>By</source>
        <translation>保存人</translation>
    </message>
    <message>
        <source>At present</source>
        <translation>当前</translation>
    </message>
    <message>
        <source>With this licence</source>
        <translation>使用此许可证后</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>Valid from</source>
        <translation>生效时间</translation>
    </message>
    <message>
        <source>Under this name until</source>
        <translation>在此名称下有效至</translation>
    </message>
    <message>
        <source>Allows</source>
        <translation>允许</translation>
    </message>
</context>
<context>
    <name>LiveRows</name>
    <message>
        <source>%1 of %2</source>
        <translation>%2 的%1</translation>
    </message>
    <message>
        <source>No answer</source>
        <translation>无响应</translation>
    </message>
    <message>
        <source>Normal</source>
        <translation>正常</translation>
    </message>
    <message>
        <source>Pending</source>
        <translation>待触发</translation>
    </message>
    <message>
        <source>Firing</source>
        <translation>告警中</translation>
    </message>
    <message>
        <source>Recovering</source>
        <translation>恢复中</translation>
    </message>
    <message>
        <source>No data</source>
        <translation>无数据</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>错误</translation>
    </message>
    <message>
        <source>Before: %1.</source>
        <translation>之前：%1。</translation>
    </message>
    <message>
        <source>Alert</source>
        <translation>告警</translation>
    </message>
    <message>
        <source>%1 more</source>
        <translation>还有 %1 项</translation>
    </message>
    <message>
        <source>Version %1 saved</source>
        <translation>已保存版本 %1</translation>
    </message>
    <message>
        <source>Deleted</source>
        <translation>已删除</translation>
    </message>
    <message>
        <source>Editor opened</source>
        <translation>编辑器已打开</translation>
    </message>
    <message>
        <source>Editor closed</source>
        <translation>编辑器已关闭</translation>
    </message>
    <message>
        <source>Dashboard</source>
        <translation>仪表板</translation>
    </message>
    <message>
        <source>Node and channel</source>
        <translation>节点和频道</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>连线</translation>
    </message>
    <message>
        <source>Open editors</source>
        <translation>打开的编辑器</translation>
    </message>
    <message>
        <source>Channels</source>
        <translation>频道</translation>
    </message>
    <message>
        <source>Subscribers</source>
        <translation>订阅者</translation>
    </message>
    <message>
        <source>Messages/min</source>
        <translation>消息/分钟</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>类型</translation>
    </message>
    <message>
        <source>Event</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>详情</translation>
    </message>
    <message>
        <source>Connection</source>
        <translation>连接</translation>
    </message>
    <message>
        <source>%1 of organisation %2</source>
        <translation>组织 %2 的 %1</translation>
    </message>
    <message>
        <source>Shown to administrators of that organisation only.</source>
        <translation>仅对该组织的管理员显示。</translation>
    </message>
    <message>
        <source>Cancelled after %1</source>
        <translation>%1 后取消</translation>
    </message>
    <message>
        <source>Given up after %1</source>
        <translation>%1 后放弃</translation>
    </message>
    <message>
        <source>Failed after %1</source>
        <translation>%1 后失败</translation>
    </message>
    <message>
        <source>Took %1</source>
        <translation>耗时 %1</translation>
    </message>
    <message>
        <source>Running for</source>
        <translation>已运行</translation>
    </message>
    <message>
        <source>Data source</source>
        <translation>数据源</translation>
    </message>
    <message>
        <source>Query</source>
        <translation>查询</translation>
    </message>
</context>
<context>
    <name>Mail</name>
    <message>
        <source>Hello,</source>
        <translation>您好：</translation>
    </message>
    <message>
        <source>Hello %1,</source>
        <translation>%1，您好：</translation>
    </message>
    <message>
        <source>You are invited to look at the dashboards of %1 at %2.</source>
        <translation>邀请您查看 %1 的仪表板：%2</translation>
    </message>
    <message>
        <source>%1 invites you to look at the dashboards of %2 at %3.</source>
        <translation>%1 邀请您查看 %2 的仪表板：%3</translation>
    </message>
    <message>
        <source>Invitation to %1</source>
        <translation>邀请您加入 %1</translation>
    </message>
    <message>
        <source>Choose a password to accept the invitation</source>
        <translation>设置密码以接受邀请</translation>
    </message>
    <message>
        <source>The link works once, for whoever has it.</source>
        <translation>此链接只能使用一次，任何持有者均可使用。</translation>
    </message>
    <message>
        <source>%1 added you to the organisation %2. Sign in as before to look at its dashboards.</source>
        <translation>%1 已将您加入组织 %2。照常登录即可查看其仪表板。</translation>
    </message>
    <message>
        <source>You were added to %1</source>
        <translation>您已被加入 %1</translation>
    </message>
    <message>
        <source>Open the dashboards</source>
        <translation>打开仪表板</translation>
    </message>
    <message>
        <source>Welcome</source>
        <translation>欢迎</translation>
    </message>
    <message>
        <source>you can sign in now. Your user name is %1.</source>
        <translation>您现在可以登录了。您的用户名是 %1。</translation>
    </message>
    <message>
        <source>Choose a new password</source>
        <translation>设置新密码</translation>
    </message>
    <message>
        <source>somebody asked for a new password for the user %1 at %2.</source>
        <translation>有人在 %2 为用户 %1 申请了新密码。</translation>
    </message>
    <message>
        <source>The link works once, for 20 minutes, and signs out all browsers. If it was not you who asked, there is nothing to do: the old password stays.</source>
        <translation>此链接只能使用一次，20 分钟内有效，使用后所有浏览器都将退出登录。如果不是您本人申请的，则无需任何操作：原密码保持不变。</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <extracomment>%1: a browser, %2: an operating system</extracomment>
        <translation>%2 上的 %1</translation>
    </message>
    <message>
        <source>d MMMM yyyy, HH:mm</source>
        <extracomment>a date and time, in the notation of QDateTime::toString()</extracomment>
        <translation>yyyy年M月d日 HH:mm</translation>
    </message>
    <message>
        <source>an old key of a session of yours was used at %1. This happens when somebody has copied the session from a browser, so it was ended: whoever used it has to sign in again.</source>
        <translation>有人在 %1 使用了您某个会话的旧密钥。这通常意味着有人从浏览器中复制了该会话，因此该会话已被结束：使用它的人必须重新登录。</translation>
    </message>
    <message>
        <source>When: %1 UTC
Address: %2
Browser: %3</source>
        <translation>时间：%1 UTC
地址：%2
浏览器：%3</translation>
    </message>
    <message>
        <source>Your session was ended</source>
        <translation>您的会话已被结束</translation>
    </message>
    <message>
        <source>What to do: change your password, which signs out all other browsers</source>
        <translation>请修改密码，这会让所有其他浏览器退出登录</translation>
    </message>
    <message>
        <source>Then look at who is signed in as you</source>
        <translation>然后查看有谁以您的身份登录</translation>
    </message>
</context>
<context>
    <name>NodeAddress</name>
    <message>
        <source>The address is &quot;%1&quot;, expected one like https://node-a:3000</source>
        <translation>地址为“%1”，应形如 https://node-a:3000</translation>
    </message>
</context>
<context>
    <name>PageAddresses</name>
    <message>
        <source>The address is &quot;%1&quot;, expected one like mdash://lab/users?object=ana.</source>
        <translation>地址为“%1”，应形如 mdash://lab/users?object=ana。</translation>
    </message>
    <message>
        <source>The page of the address is &quot;%1&quot;, expected one of %2.</source>
        <translation>地址中的页面为“%1”，应为以下之一：%2。</translation>
    </message>
</context>
<context>
    <name>People</name>
    <message>
        <source>never</source>
        <translation>从未</translation>
    </message>
    <message>
        <source>now</source>
        <translation>刚刚</translation>
    </message>
    <message>
        <source>Admin</source>
        <translation>管理员</translation>
    </message>
    <message>
        <source>Editor</source>
        <translation>编辑者</translation>
    </message>
    <message>
        <source>Viewer</source>
        <translation>查看者</translation>
    </message>
    <message>
        <source>No role</source>
        <translation>无角色</translation>
    </message>
    <message>
        <source>Login</source>
        <translation>用户名</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>E-mail</source>
        <translation>邮箱</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>角色</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>Last seen</source>
        <translation>最近活动</translation>
    </message>
    <message>
        <source>%1, server administrator</source>
        <translation>%1，服务器管理员</translation>
    </message>
    <message>
        <source>Disabled</source>
        <translation>已禁用</translation>
    </message>
    <message>
        <source>Active</source>
        <translation>已启用</translation>
    </message>
    <message>
        <source>Teams</source>
        <translation>团队</translation>
    </message>
    <message>
        <source>Sessions</source>
        <translation>会话</translation>
    </message>
</context>
<context>
    <name>Policies</name>
    <message>
        <source>muted: %1</source>
        <translation>屏蔽：%1</translation>
    </message>
    <message>
        <source>only: %1</source>
        <translation>仅限：%1</translation>
    </message>
    <message>
        <source>Takes it</source>
        <translation>匹配</translation>
    </message>
    <message>
        <source>Yes</source>
        <translation>是</translation>
    </message>
    <message>
        <source>days %1</source>
        <translation>日期 %1</translation>
    </message>
    <message>
        <source>months %1</source>
        <translation>月份 %1</translation>
    </message>
    <message>
        <source>always</source>
        <translation>始终</translation>
    </message>
    <message>
        <source>Matchers</source>
        <translation>匹配条件</translation>
    </message>
    <message>
        <source>This alert</source>
        <translation>此告警</translation>
    </message>
    <message>
        <source>Contact point</source>
        <translation>联络点</translation>
    </message>
    <message>
        <source>Group by</source>
        <translation>分组依据</translation>
    </message>
    <message>
        <source>Wait</source>
        <translation>等待</translation>
    </message>
    <message>
        <source>Interval</source>
        <translation>间隔</translation>
    </message>
    <message>
        <source>Repeat</source>
        <translation>重复提醒</translation>
    </message>
    <message>
        <source>Timings</source>
        <translation>时间表</translation>
    </message>
    <message>
        <source>Continues</source>
        <translation>继续匹配</translation>
    </message>
    <message>
        <source>Group</source>
        <translation>分组</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>When</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Origin</source>
        <translation>来源</translation>
    </message>
    <message>
        <source>never</source>
        <translation>从未</translation>
    </message>
</context>
<context>
    <name>PolicyForm</name>
    <message>
        <source>Takes alerts with these labels; without any, every alert</source>
        <translation>接收带有这些标签的告警；留空则接收全部</translation>
    </message>
    <message>
        <source>The node&apos;s default</source>
        <translation>节点的默认值</translation>
    </message>
    <message>
        <source>As the policy above</source>
        <translation>同上级策略</translation>
    </message>
    <message>
        <source>Group by</source>
        <translation>分组依据</translation>
    </message>
    <message>
        <source>Labels, separated by commas. Three dots stand for all labels.</source>
        <translation>标签，以逗号分隔。三个点表示全部标签。</translation>
    </message>
    <message>
        <source>Wait before the first message</source>
        <translation>首条消息前的等待时间</translation>
    </message>
    <message>
        <source>Interval between messages about changes</source>
        <translation>变化消息之间的间隔</translation>
    </message>
    <message>
        <source>Repeat what has not changed after</source>
        <translation>无变化时的重复间隔</translation>
    </message>
    <message>
        <source>Durations such as 30s, 5m or 4h.</source>
        <translation>时长，例如 30s、5m 或 4h。</translation>
    </message>
    <message>
        <source>These fields are of the policy that is selected in the tree. Save stores the whole tree.</source>
        <translation>这些字段属于树中选中的策略。“保存”会保存整棵树。</translation>
    </message>
    <message>
        <source>Contact point</source>
        <translation>联络点</translation>
    </message>
    <message>
        <source>Go on to the following policies</source>
        <translation>继续匹配后续策略</translation>
    </message>
    <message>
        <source>Muted during</source>
        <translation>屏蔽时间</translation>
    </message>
    <message>
        <source>Active only during</source>
        <translation>生效时间</translation>
    </message>
</context>
<context>
    <name>ProfileRows</name>
    <message>
        <source>Looking…</source>
        <translation>正在查看…</translation>
    </message>
    <message>
        <source>Not watched</source>
        <translation>未监视</translation>
    </message>
    <message>
        <source>Up; messages unseen</source>
        <translation>正常；未查看消息</translation>
    </message>
    <message>
        <source>Messages are watched while you are signed in.</source>
        <translation>登录期间才会监视消息。</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>%1: %2 (as before)</source>
        <translation>%1：%2（与之前相同）</translation>
    </message>
    <message>
        <source>%1: %2
    before: %3</source>
        <translation>%1：%2
    之前：%3</translation>
    </message>
    <message>
        <source>Production</source>
        <translation>生产</translation>
    </message>
    <message>
        <source>Test</source>
        <translation>测试</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>Environment</source>
        <translation>环境</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Step</source>
        <translation>步骤</translation>
    </message>
    <message>
        <source>ms</source>
        <translation>毫秒</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>Issued to</source>
        <translation>颁发给</translation>
    </message>
    <message>
        <source>Issued by</source>
        <translation>颁发者</translation>
    </message>
    <message>
        <source>Valid until</source>
        <translation>有效期至</translation>
    </message>
    <message>
        <source>Key: the same as before</source>
        <translation>密钥：与之前相同</translation>
    </message>
    <message>
        <source>Key: another one</source>
        <translation>密钥：已更换</translation>
    </message>
    <message>
        <source>Problem</source>
        <translation>问题</translation>
    </message>
    <message>
        <source>%1 of %2 up</source>
        <translation>%1/%2 在线</translation>
    </message>
    <message>
        <source>Not signed in</source>
        <translation>未登录</translation>
    </message>
    <message>
        <source>Not connected</source>
        <translation>未连接</translation>
    </message>
    <message>
        <source>Connected</source>
        <translation>已连接</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>版本</translation>
    </message>
    <message>
        <source>Round trip</source>
        <translation>往返时间</translation>
    </message>
</context>
<context>
    <name>ProfileTexts</name>
    <message>
        <source>The nodes are %1 and %2, expected https for all or for none: each gets the password.</source>
        <translation>节点为 %1 和 %2，应全部使用 https 或全部不使用：每个节点都会收到密码。</translation>
    </message>
    <message>
        <source>There is no node, expected at least one like https://node-a:3000</source>
        <translation>没有节点，应至少有一个，例如 https://node-a:3000</translation>
    </message>
    <message>
        <source>%1 holds no certificate, expected one as PEM.</source>
        <translation>%1 不含证书，应为 PEM 格式的证书。</translation>
    </message>
    <message>
        <source>The name is &quot;%1&quot;, expected 1 to 80 characters.</source>
        <translation>名称为“%1”，应为 1 到 80 个字符。</translation>
    </message>
    <message>
        <source>The colour is &quot;%1&quot;, expected one of %2.</source>
        <translation>颜色为“%1”，应为 %2 之一。</translation>
    </message>
    <message>
        <source>The key is %1, expected its client certificate, too.</source>
        <translation>密钥为 %1，还应提供其客户端证书。</translation>
    </message>
    <message>
        <source>The key in %1 has a passphrase. Type it in the list of clusters.</source>
        <translation>%1 中的密钥设有口令。请在集群列表中输入。</translation>
    </message>
    <message>
        <source>The passphrase does not open an RSA or EC key in %1.</source>
        <translation>该口令无法打开 %1 中的 RSA 或 EC 密钥。</translation>
    </message>
    <message>
        <source>%1 holds no private key, expected an RSA or EC key as PEM.</source>
        <translation>%1 不含私钥，应为 PEM 格式的 RSA 或 EC 密钥。</translation>
    </message>
</context>
<context>
    <name>RangeChoice</name>
    <message>
        <source>Time range</source>
        <translation>时间范围</translation>
    </message>
    <message>
        <source>Last %1 minutes</source>
        <translation>最近 %1 分钟</translation>
    </message>
    <message>
        <source>Last %1 hours</source>
        <translation>最近 %1 小时</translation>
    </message>
    <message>
        <source>Last %1 days</source>
        <translation>最近 %1 天</translation>
    </message>
</context>
<context>
    <name>ReversalTexts</name>
    <message>
        <source>It has changed since: %1 is “%2”, expected “%3”.</source>
        <translation>该对象此后已被更改：%1 为“%2”，应为“%3”。</translation>
    </message>
    <message>
        <source>Revert</source>
        <translation>回退</translation>
    </message>
    <message>
        <source>Version %1 becomes the newest. The dashboard stays in its folder.</source>
        <translation>版本 %1 将成为最新版本。仪表板仍留在当前文件夹中。</translation>
    </message>
    <message>
        <source>%1 goes back from “%2” to “%3”.</source>
        <translation>%1 将从“%2”改回“%3”。</translation>
    </message>
    <message>
        <source>It is no longer in the bin.</source>
        <translation>它已不在回收站中。</translation>
    </message>
    <message>
        <source>The rule comes back from the bin, and is evaluated again.</source>
        <translation>规则将从回收站恢复并重新评估。</translation>
    </message>
    <message>
        <source>The bin opens, and says what would come back with it.</source>
        <translation>将打开回收站，并说明会一同恢复的内容。</translation>
    </message>
</context>
<context>
    <name>Routing</name>
    <message>
        <source>the default policy</source>
        <translation>默认策略</translation>
    </message>
    <message>
        <source>the policy %1</source>
        <translation>策略 %1</translation>
    </message>
    <message>
        <source>the contact point %1</source>
        <translation>联络点 %1</translation>
    </message>
    <message>
        <source>the template %1</source>
        <translation>模板 %1</translation>
    </message>
    <message>
        <source>A provisioning file defines this, so it is read-only here. Change it in the file.</source>
        <translation>此项由预配文件定义，因此在此处只读。请在文件中修改。</translation>
    </message>
    <message>
        <source>A tool defines this through the provisioning API, so it is read-only here.</source>
        <translation>此项由工具通过预配 API 定义，因此在此处只读。</translation>
    </message>
    <message>
        <source>Default policy</source>
        <translation>默认策略</translation>
    </message>
    <message>
        <source>Every alert</source>
        <translation>所有告警</translation>
    </message>
    <message>
        <source>Somebody saved meanwhile.</source>
        <translation>有人在此期间保存过。</translation>
    </message>
    <message>
        <source>%1 saved meanwhile, at %2.</source>
        <translation>%1 在此期间保存过，时间为 %2。</translation>
    </message>
    <message>
        <source>%1 was deleted or renamed.</source>
        <translation>%1 已被删除或重命名。</translation>
    </message>
    <message>
        <source>That changed %1.</source>
        <translation>更改的内容：%1。</translation>
    </message>
    <message>
        <source>The name %1 is taken. Choose another one.</source>
        <translation>名称 %1 已被占用。请另选一个。</translation>
    </message>
</context>
<context>
    <name>SchemaHints</name>
    <message>
        <source>The name of the dashboard.</source>
        <translation>仪表板的名称。</translation>
    </message>
    <message>
        <source>Names the dashboard in addresses. It cannot be changed here.</source>
        <translation>在地址中标识仪表板。不能在此更改。</translation>
    </message>
    <message>
        <source>A list of words to find it by.</source>
        <translation>用于查找它的词语列表。</translation>
    </message>
    <message>
        <source>How often it asks anew, such as 30s; empty for never.</source>
        <translation>重新查询的间隔，例如 30s；留空表示从不。</translation>
    </message>
    <message>
        <source>The zone that times are shown in: browser, utc, or one such as Europe/Berlin.</source>
        <translation>显示时间所用的时区：browser、utc 或如 Europe/Berlin。</translation>
    </message>
    <message>
        <source>What panels share of the pointer: 0 nothing, 1 the crosshair, 2 the tool tip.</source>
        <translation>面板间共享的指针内容：0 无，1 十字线，2 工具提示。</translation>
    </message>
    <message>
        <source>The age of this JSON. Older forms are upgraded when they are shown.</source>
        <translation>此 JSON 的格式版本。较旧的格式在显示时会升级。</translation>
    </message>
    <message>
        <source>The time range that it opens with.</source>
        <translation>打开时使用的时间范围。</translation>
    </message>
    <message>
        <source>The panels and rows.</source>
        <translation>面板和行。</translation>
    </message>
    <message>
        <source>The panels by name. The layout says where each stands.</source>
        <translation>按名称列出的面板。布局决定各自的位置。</translation>
    </message>
    <message>
        <source>The variables, which queries and titles name as $name.</source>
        <translation>变量，查询和标题以 $name 引用它们。</translation>
    </message>
    <message>
        <source>A time such as now-6h, or a date.</source>
        <translation>如 now-6h 的时间，或一个日期。</translation>
    </message>
    <message>
        <source>A number that no other panel of the dashboard has.</source>
        <translation>在此仪表板的面板中唯一的编号。</translation>
    </message>
    <message>
        <source>Stands above the panel; may name variables.</source>
        <translation>显示在面板上方；可引用变量。</translation>
    </message>
    <message>
        <source>How the panel draws its data.</source>
        <translation>面板绘制数据的方式。</translation>
    </message>
    <message>
        <source>Place and size, in a grid of 24 columns.</source>
        <translation>在 24 列网格中的位置和大小。</translation>
    </message>
    <message>
        <source>The type and uid of the data source; without it, the default one.</source>
        <translation>数据源的类型和 uid；省略时使用默认数据源。</translation>
    </message>
    <message>
        <source>The queries.</source>
        <translation>查询。</translation>
    </message>
    <message>
        <source>Units, limits, colours and thresholds: defaults for all fields, overrides for some.</source>
        <translation>单位、范围、颜色和阈值：defaults 用于所有字段，overrides 用于部分字段。</translation>
    </message>
    <message>
        <source>Settings of this kind of panel.</source>
        <translation>此类面板的设置。</translation>
    </message>
    <message>
        <source>Steps that change the data before it is drawn, in this order.</source>
        <translation>绘制前按此顺序更改数据的步骤。</translation>
    </message>
    <message>
        <source>The name of a variable: the panel is shown once for each of its values.</source>
        <translation>变量的名称：面板针对它的每个值各显示一次。</translation>
    </message>
    <message>
        <source>The least distance of points, such as 1m.</source>
        <translation>数据点的最小间隔，例如 1m。</translation>
    </message>
    <message>
        <source>The first column, 0 to 23.</source>
        <translation>起始列，0 到 23。</translation>
    </message>
    <message>
        <source>The distance from the top, in rows of the grid.</source>
        <translation>距顶部的距离，以网格行计。</translation>
    </message>
    <message>
        <source>The width, 1 to 24 columns.</source>
        <translation>宽度，1 到 24 列。</translation>
    </message>
    <message>
        <source>The height, in rows of the grid.</source>
        <translation>高度，以网格行计。</translation>
    </message>
    <message>
        <source>The uid of a data source, or a variable such as ${source}.</source>
        <translation>数据源的 uid，或如 ${source} 的变量。</translation>
    </message>
    <message>
        <source>Names the query within its panel: A, B and so on.</source>
        <translation>在面板内标识查询：A、B 等。</translation>
    </message>
    <message>
        <source>How values are written.</source>
        <translation>值的显示格式。</translation>
    </message>
    <message>
        <source>Colours by value: each step holds from its value upwards.</source>
        <translation>按值着色：每一级从其值起向上生效。</translation>
    </message>
    <message>
        <source>Queries and titles name the variable as $name.</source>
        <translation>查询和标题以 $name 引用该变量。</translation>
    </message>
</context>
<context>
    <name>Server</name>
    <message>
        <source>No node is ready.</source>
        <translation>没有就绪的节点。</translation>
    </message>
    <message>
        <source>%1 of %2 nodes are ready; not ready: %3.</source>
        <translation>%1/%2 个节点已就绪；未就绪：%3。</translation>
    </message>
    <message>
        <source>All nodes are ready, but something needs attention.</source>
        <translation>所有节点均已就绪，但有事项需要关注。</translation>
    </message>
    <message>
        <source>The node is ready.</source>
        <translation>节点已就绪。</translation>
    </message>
    <message>
        <source>All %1 nodes are ready.</source>
        <translation>全部 %1 个节点均已就绪。</translation>
    </message>
    <message>
        <source>%1 started (%2).</source>
        <extracomment>%1: a node, %2: its version</extracomment>
        <translation>%1 已启动（%2）。</translation>
    </message>
    <message>
        <source>%1 started again (%2); it had ended without a word.</source>
        <translation>%1 已重新启动（%2）；此前它意外退出。</translation>
    </message>
    <message>
        <source>%1 ended.</source>
        <extracomment>%1: a node</extracomment>
        <translation>%1 已停止。</translation>
    </message>
    <message>
        <source>%1 has not been heard of for 15 s.</source>
        <translation>已有 15 秒未收到 %1 的心跳。</translation>
    </message>
    <message>
        <source>%1 is back after a silence.</source>
        <translation>%1 失联后已重新上线。</translation>
    </message>
    <message>
        <source>%1 had the identity of a node that runs elsewhere, and got a new one.</source>
        <translation>%1 与别处运行的一个节点标识相同，已获得新标识。</translation>
    </message>
    <message>
        <source>%1 had %2 drained.</source>
        <extracomment>%1: a user, %2: a node</extracomment>
        <translation>%1 要求 %2 排空。</translation>
    </message>
    <message>
        <source>%1 had %2 serve again.</source>
        <extracomment>%1: a user, %2: a node</extracomment>
        <translation>%1 要求 %2 恢复服务。</translation>
    </message>
    <message>
        <source>%1 took over %2.</source>
        <extracomment>%1: a node, %2: a lease</extracomment>
        <translation>%1 接管了 %2。</translation>
    </message>
    <message>
        <source>%1 made the tables of release %2.</source>
        <translation>%1 创建了版本 %2 的数据表。</translation>
    </message>
    <message>
        <source>%1 migrated the schema from release %2 to %3.</source>
        <translation>%1 将数据库结构从版本 %2 迁移到了 %3。</translation>
    </message>
    <message>
        <source>%1 removes from the schema what releases before %2 need.</source>
        <translation>%1 正从数据库结构中移除 %2 之前的版本所需的内容。</translation>
    </message>
    <message>
        <source>A session of %1 was ended: an old token of it came from %2, so somebody may have copied the cookie.</source>
        <translation>%1 的一个会话已被终止：收到了来自 %2 的该会话的旧令牌，Cookie 可能已被他人复制。</translation>
    </message>
    <message>
        <source>%1 installed a licence for %2.</source>
        <translation>%1 安装了授予 %2 的许可证。</translation>
    </message>
    <message>
        <source>%1 removed the licence.</source>
        <translation>%1 移除了许可证。</translation>
    </message>
    <message>
        <source>The clock of %1 differs from the database&apos;s by up to %2 ms.</source>
        <translation>%1 的时钟与数据库的时钟最多相差 %2 ms。</translation>
    </message>
    <message>
        <source>Synchronise the clocks of nodes and database server, for example with chrony.</source>
        <translation>请同步各节点与数据库服务器的时钟，例如使用 chrony。</translation>
    </message>
    <message>
        <source>More than one node is called %1.</source>
        <translation>有多个节点名为 %1。</translation>
    </message>
    <message>
        <source>Give each node an instance_name of its own.</source>
        <translation>请为每个节点设置不同的 instance_name。</translation>
    </message>
    <message>
        <source>Nodes of releases %1 to %2 have run side by side for a day.</source>
        <translation>版本 %1 至 %2 的节点已混合运行一天。</translation>
    </message>
    <message>
        <source>Finish the upgrade: install the same version on all nodes.</source>
        <translation>请完成升级：在所有节点上安装同一版本。</translation>
    </message>
    <message>
        <source>A migration of the schema has made no progress for %1 minutes.</source>
        <translation>数据库结构迁移已有 %1 分钟没有进展。</translation>
    </message>
    <message>
        <source>Look for &quot;migration&quot; in the logs of the nodes, and for statements that wait for a lock in the database.</source>
        <translation>请在各节点的日志中查找“migration”，并检查数据库中是否有等待锁的语句。</translation>
    </message>
    <message>
        <source>%1 ended without a word.</source>
        <extracomment>%1: one node or several</extracomment>
        <translation>%1 意外退出。</translation>
    </message>
    <message>
        <source>Look at the log of its machine, and start it again if it should run.</source>
        <translation>请查看其主机的日志；如果它应当运行，请重新启动。</translation>
    </message>
    <message>
        <source>The data folder was copied from a node that still runs, so this node got an identity of its own.</source>
        <translation>数据目录复制自一个仍在运行的节点，因此本节点已获得独立的标识。</translation>
    </message>
    <message>
        <source>Give each node a data folder of its own; nothing else is to be done.</source>
        <translation>请为每个节点使用独立的数据目录；无需其他操作。</translation>
    </message>
    <message>
        <source>The schema of the database needs release %1 or later, so a node of release %2 serves nobody.</source>
        <translation>数据库结构需要 %1 或更高版本，因此版本 %2 的节点无法提供服务。</translation>
    </message>
    <message>
        <source>Install release %1 or later on it.</source>
        <translation>请在该节点上安装 %1 或更高版本。</translation>
    </message>
    <message>
        <source>secret_key of %1 differs from the one that this cluster was made with, so it does not serve.</source>
        <translation>%1 的 secret_key 与创建此集群时所用的不同，因此它不提供服务。</translation>
    </message>
    <message>
        <source>Give it the [security] secret_key of the other nodes and restart it. A node where none is set has made its own: the file secret_key in its data folder.</source>
        <translation>请为它设置与其他节点相同的 [security] secret_key 并重启。未设置此项的节点会自行生成一个，即其数据目录中的 secret_key 文件。</translation>
    </message>
    <message>
        <source>%1 of %2 differs from that of %3.</source>
        <extracomment>%1: a setting, %2 and %3: nodes</extracomment>
        <translation>%2 的 %1 与 %3 的不一致。</translation>
    </message>
    <message>
        <source>%1 differs between %2.</source>
        <extracomment>%1: a setting, %2: nodes</extracomment>
        <translation>%1 在 %2 之间不一致。</translation>
    </message>
    <message>
        <source>Make it the same on all nodes, and restart those that had another.</source>
        <translation>请在所有节点上将其设为一致，并重启原先取值不同的节点。</translation>
    </message>
    <message>
        <source>Set %1 to the same value on all nodes, and restart those that had another.</source>
        <translation>请在所有节点上将 %1 设为相同的值，并重启原先取值不同的节点。</translation>
    </message>
    <message>
        <source>The provisioning files of %1 are not those of %2, which are applied.</source>
        <translation>%1 的预配文件与 %2 的不一致，当前应用的是后者。</translation>
    </message>
    <message>
        <source>The provisioning files differ between %1, so no change of them is applied.</source>
        <translation>预配文件在 %1 之间不一致，因此不会应用对它们的任何更改。</translation>
    </message>
    <message>
        <source>Bring the folder [paths] provisioning of all nodes to the same state.</source>
        <translation>请使所有节点的 [paths] provisioning 目录内容保持一致。</translation>
    </message>
    <message>
        <source>Put the licence there that the vendor sent for this address, or take the setting away; what holds goes on.</source>
        <translation>请在该处放入供应商为此地址签发的许可证，或移除该设置项；当前生效的内容不受影响。</translation>
    </message>
    <message>
        <source>Nearly everybody signs in through %1, whose word on who asks does not count here, so all seem to be one client and wrong passwords of one slow down the others.</source>
        <translation>几乎所有人都经由 %1 登录，但它转发的客户端地址在此不受信任，因此所有人都被视为同一个客户端，一人输错密码会拖慢其他人的登录。</translation>
    </message>
    <message>
        <source>If that is your balancer, add it to [server] trusted_proxies on all nodes, and restart them.</source>
        <translation>如果这是您的负载均衡器，请在所有节点上将其加入 [server] trusted_proxies，然后重启节点。</translation>
    </message>
    <message>
        <source>Notifications of PostgreSQL do not reach this node, so it sees what others change up to a second later.</source>
        <translation>本节点收不到 PostgreSQL 的通知，因此最多会晚一秒才能看到其他节点的更改。</translation>
    </message>
    <message>
        <source>Let the nodes reach PostgreSQL without a pooler in transaction mode, or use one in session mode.</source>
        <translation>请让节点不经事务模式的连接池访问 PostgreSQL，或改用会话模式的连接池。</translation>
    </message>
    <message>
        <source>Redis does not answer this node, so it sees what others change up to a second later.</source>
        <translation>Redis 未响应本节点，因此本节点最多会晚一秒才能看到其他节点的更改。</translation>
    </message>
    <message>
        <source>Start Redis, or correct [live] ha_engine_address; nothing is lost meanwhile.</source>
        <translation>请启动 Redis，或更正 [live] ha_engine_address；在此期间不会丢失任何内容。</translation>
    </message>
    <message>
        <source>The queries gave data, but the transformations leave none of it.</source>
        <translation>查询返回了数据，但经过转换后没有剩余数据。</translation>
    </message>
    <message>
        <source>The first %1 of %2 categories are shown.</source>
        <translation>仅显示 %2 个类别中的前 %1 个。</translation>
    </message>
    <message>
        <source>The first %1 of %2 rows are shown.</source>
        <translation>仅显示 %2 行中的前 %1 行。</translation>
    </message>
    <message>
        <source>The first %1 of %2 series are shown.</source>
        <translation>仅显示 %2 个序列中的前 %1 个。</translation>
    </message>
    <message>
        <source>The first %1 rows are shown.</source>
        <translation>仅显示前 %1 行。</translation>
    </message>
    <message>
        <source>%1 of %2 lines are shown.</source>
        <translation>仅显示 %2 行中的 %1 行。</translation>
    </message>
    <message>
        <source>Each candle stands for %1 rows.</source>
        <translation>每根 K 线代表 %1 行数据。</translation>
    </message>
    <message>
        <source>Icons and figures are drawn as plain shapes, pictures are not loaded, and buttons call nothing.</source>
        <translation>图标和图形以简单形状绘制，图片不会加载，按钮不会发起调用。</translation>
    </message>
    <message>
        <source>The layer of type %1 is not drawn.</source>
        <translation>未绘制 %1 类型的图层。</translation>
    </message>
    <message>
        <source>Of the layer of type %1 only the places are drawn.</source>
        <translation>%1 类型的图层仅绘制了地点。</translation>
    </message>
    <message>
        <source>Rows without a known place are left out: %1.</source>
        <translation>已略去地点未知的行：%1。</translation>
    </message>
    <message>
        <source>The series have no names to show; their values are shown.</source>
        <translation>序列没有可显示的名称，改为显示其值。</translation>
    </message>
    <message>
        <source>Of %1 points a series, the least and greatest of each pixel are shown.</source>
        <translation>每个序列有 %1 个数据点，仅显示每个像素内的最小值和最大值。</translation>
    </message>
    <message>
        <source>The series have too many different times to show each point: the least and greatest of short stretches are shown.</source>
        <translation>各序列的时间点过多，无法逐点显示：仅显示每一小段内的最小值和最大值。</translation>
    </message>
    <message>
        <source>%1 value is no finite number and left out.</source>
        <extracomment>%1: the number 1</extracomment>
        <translation>有 %1 个值不是有限数，已略去。</translation>
    </message>
    <message>
        <source>%1 values are no finite number and left out.</source>
        <translation>有 %1 个值不是有限数，已略去。</translation>
    </message>
    <message>
        <source>The data has no time and number to draw. A table may show it.</source>
        <translation>数据中没有可绘制的时间和数值。可尝试用表格显示。</translation>
    </message>
    <message>
        <source>Of rows with the same x the last is shown. An XY chart shows them all.</source>
        <translation>x 相同的行仅显示最后一行。XY 图可显示全部。</translation>
    </message>
    <message>
        <source>The dashboard has or repeats to more than %1 panels; the rest is left out</source>
        <translation>仪表板的面板（含重复生成的）超过 %1 个，其余已略去</translation>
    </message>
    <message>
        <source>Only the first 2,000,000 points are shown: choose a shorter time range or fewer series.</source>
        <translation>仅显示前 2,000,000 个数据点：请缩短时间范围或减少序列。</translation>
    </message>
    <message>
        <source>The panel&apos;s relative time (timeFrom) &quot;%1&quot; is not applied: expected one like 6h, now/d or now-2y/y.</source>
        <translation>未应用面板的相对时间（timeFrom）“%1”：应形如 6h、now/d 或 now-2y/y。</translation>
    </message>
    <message>
        <source>The panel&apos;s time shift (timeShift) &quot;%1&quot; is not applied: expected one like 1d or 1M/M.</source>
        <translation>未应用面板的时间偏移（timeShift）“%1”：应形如 1d 或 1M/M。</translation>
    </message>
    <message>
        <source>The filters are not applied to data sources of type %1.</source>
        <translation>筛选条件不会应用于 %1 类型的数据源。</translation>
    </message>
    <message>
        <source>The data of this panel may be incomplete.</source>
        <translation>此面板的数据可能不完整。</translation>
    </message>
    <message>
        <source>A part of this panel&apos;s data could not be read.</source>
        <translation>无法读取此面板的部分数据。</translation>
    </message>
    <message>
        <source>The answer is partial: some of the data source&apos;s storage nodes did not answer.</source>
        <translation>结果不完整：数据源的部分存储节点未响应。</translation>
    </message>
    <message>
        <source>Bars need a number, and a text or time to stand along</source>
        <translation>柱状图需要数值，以及用作类别轴的文本或时间</translation>
    </message>
    <message>
        <source>A histogram needs numbers</source>
        <translation>直方图需要数值</translation>
    </message>
    <message>
        <source>Candles need a time and a price</source>
        <translation>K 线图需要时间和价格</translation>
    </message>
    <message>
        <source>The canvas has no elements</source>
        <translation>画布中没有元素</translation>
    </message>
    <message>
        <source>No row has a place on the map</source>
        <translation>没有任何一行能在地图上定位</translation>
    </message>
    <message>
        <source>A node graph needs edges with the fields source and target, or nodes with the field id</source>
        <translation>节点图需要带 source 和 target 字段的边，或带 id 字段的节点</translation>
    </message>
    <message>
        <source>A trend needs numbers in one field for x, and in another for y</source>
        <translation>趋势图需要一个数值字段作为 x，另一个作为 y</translation>
    </message>
    <message>
        <source>A trend needs numbers in the field %1 for x, and in another for y</source>
        <translation>趋势图需要字段 %1 中的数值作为 x，另一个数值字段作为 y</translation>
    </message>
    <message>
        <source>An XY chart needs a number for x and one for y in the same row</source>
        <translation>XY 图需要同一行中有分别作为 x 和 y 的数值</translation>
    </message>
    <message>
        <source>Panels of type %1 cannot be drawn here</source>
        <translation>无法在此绘制 %1 类型的面板</translation>
    </message>
    <message>
        <source>Panels of type %1 cannot be drawn here.</source>
        <translation>无法在此绘制 %1 类型的面板。</translation>
    </message>
    <message>
        <source>The dashboard does not say what kind of panel this is: that of a library panel must be part of it.</source>
        <translation>仪表板未指明此面板的类型：库面板的类型必须包含在仪表板中。</translation>
    </message>
    <message>
        <source>The panel whose result is shown here is not there</source>
        <translation>此处所用结果的来源面板不存在</translation>
    </message>
    <message>
        <source>The query is for data sources of type %1, but its data source is of type %2.</source>
        <translation>此查询适用于 %1 类型的数据源，但其数据源的类型是 %2。</translation>
    </message>
    <message>
        <source>Data sources of type %1 cannot be asked by this version.</source>
        <translation>当前版本无法查询 %1 类型的数据源。</translation>
    </message>
    <message>
        <source>The data of this panel could not be read.</source>
        <translation>无法读取此面板的数据。</translation>
    </message>
    <message>
        <source>Only %1 panels are drawn at once: open fewer rows or choose fewer values.</source>
        <translation>一次最多绘制 %1 个面板：请少展开一些行，或少选一些值。</translation>
    </message>
    <message>
        <source>The answers for this dashboard are larger than 256 MiB: choose a shorter time range.</source>
        <translation>此仪表板的查询结果超过 256 MiB：请缩短时间范围。</translation>
    </message>
    <message>
        <source>Internal error</source>
        <translation>内部错误</translation>
    </message>
    <message>
        <source>Data source not found</source>
        <translation>未找到数据源</translation>
    </message>
    <message>
        <source>Data source is working</source>
        <translation>数据源工作正常</translation>
    </message>
    <message>
        <source>Data source successfully connected.</source>
        <translation>已成功连接数据源。</translation>
    </message>
    <message>
        <source>Database Connection OK</source>
        <translation>数据库连接正常</translation>
    </message>
    <message>
        <source>The built-in data source is working</source>
        <translation>内置数据源工作正常</translation>
    </message>
    <message>
        <source>The data source answered HTTP status %1</source>
        <translation>数据源返回了 HTTP 状态码 %1</translation>
    </message>
    <message>
        <source>The data source redirects to another address (HTTP status %1): expected a URL that answers itself</source>
        <translation>数据源重定向到了另一个地址（HTTP 状态码 %1）：应使用能直接响应的 URL</translation>
    </message>
    <message>
        <source>The data source refused our credentials (HTTP status %1)</source>
        <translation>数据源拒绝了所提供的凭据（HTTP 状态码 %1）</translation>
    </message>
    <message>
        <source>The data source&apos;s answer is not that of %1 (HTTP status %2)</source>
        <translation>数据源的响应不是 %1 的响应（HTTP 状态码 %2）</translation>
    </message>
    <message>
        <source>The data source&apos;s answer is not that of a Prometheus API</source>
        <translation>数据源的响应不是 Prometheus API 的响应</translation>
    </message>
    <message>
        <source>The data source&apos;s answer is not that of an InfluxDB (HTTP status %1)</source>
        <translation>数据源的响应不是 InfluxDB 的响应（HTTP 状态码 %1）</translation>
    </message>
    <message>
        <source>User with email &apos;%1&apos; or username &apos;%2&apos; already exists</source>
        <translation>邮箱为“%1”或用户名为“%2”的用户已存在</translation>
    </message>
    <message>
        <source>User not found</source>
        <translation>未找到用户</translation>
    </message>
    <message>
        <source>User is already added to this team</source>
        <translation>用户已在此团队中</translation>
    </message>
    <message>
        <source>User is already member of this organization</source>
        <translation>用户已是此组织的成员</translation>
    </message>
    <message>
        <source>Team name taken</source>
        <translation>团队名称已被占用</translation>
    </message>
    <message>
        <source>Organization name taken</source>
        <translation>组织名称已被占用</translation>
    </message>
    <message>
        <source>Cannot assign a role higher than user&apos;s role</source>
        <translation>不能分配高于自身角色的角色</translation>
    </message>
    <message>
        <source>Cannot change role so that there is no organization admin left</source>
        <translation>无法更改角色：组织必须至少保留一名管理员</translation>
    </message>
    <message>
        <source>Cannot remove last organization admin</source>
        <translation>不能移除组织的最后一名管理员</translation>
    </message>
    <message>
        <source>cannot disable last server administrator</source>
        <translation>不能禁用最后一名服务器管理员</translation>
    </message>
    <message>
        <source>cannot delete last server administrator</source>
        <translation>不能删除最后一名服务器管理员</translation>
    </message>
    <message>
        <source>a folder cannot be moved into itself or a folder inside it</source>
        <translation>不能将文件夹移入其自身或其子文件夹</translation>
    </message>
    <message>
        <source>folder cannot be deleted: folder contains alert rules</source>
        <translation>无法删除文件夹：其中包含告警规则</translation>
    </message>
    <message>
        <source>Passwords do not match</source>
        <translation>两次输入的密码不一致</translation>
    </message>
    <message>
        <source>The settings still name the database that was left; without it the node would not find the new one at its next start.</source>
        <translation>设置中仍是已迁出的数据库；如果没有它，节点下次启动时将找不到新数据库。</translation>
    </message>
    <message>
        <source>Set [database] url to the new database, and restart the node.</source>
        <translation>请将 [database] url 设为新数据库，然后重启节点。</translation>
    </message>
    <message>
        <source>The licence is valid until %1.</source>
        <translation>许可证有效期至 %1。</translation>
    </message>
    <message>
        <source>The licence begins on %1.</source>
        <translation>许可证于 %1 生效。</translation>
    </message>
    <message>
        <source>The licence ended on %1.</source>
        <translation>许可证已于 %1 到期。</translation>
    </message>
    <message>
        <source>The licence is for %1, and this installation is %2 ([server] root_url).</source>
        <translation>该许可证属于 %1，而此安装是 %2（[server] root_url）。</translation>
    </message>
    <message>
        <source>This installation was renamed from %1 to %2. Its licence holds until %3.</source>
        <translation>此安装已从 %1 改名为 %2。其许可证有效至 %3。</translation>
    </message>
    <message>
        <source>No licence is installed. The open edition works without one.</source>
        <translation>未安装许可证。开放版无需许可证即可使用。</translation>
    </message>
    <message>
        <source>That is no licence: expected the text that the vendor sent, three parts with dots between them.</source>
        <translation>这不是许可证：应为供应商发来的文本，由点号分隔的三部分组成。</translation>
    </message>
    <message>
        <source>The licence is not signed by a key that this program trusts.</source>
        <translation>该许可证不是由本程序信任的密钥签名的。</translation>
    </message>
    <message>
        <source>The licence was changed after it was signed, or is not complete.</source>
        <translation>该许可证在签名后被修改过，或不完整。</translation>
    </message>
    <message>
        <source>The licence that holds was issued later than this one. To go back to this one, remove the other first.</source>
        <translation>现行许可证的签发时间晚于此许可证。要换回此许可证，请先移除现行的。</translation>
    </message>
    <message>
        <source>The database&apos;s clock was set back by more than a day. Until it is right again, the licence is judged by the latest time that it has shown.</source>
        <translation>数据库时钟被回拨超过一天。在恢复正确之前，许可证按它显示过的最晚时间判定。</translation>
    </message>
    <message>
        <source>Send the vendor a request file, and install the answer. Dashboards and alerts go on either way.</source>
        <translation>请将申请文件发给供应商，并安装其答复。无论如何，仪表板和告警都会继续运行。</translation>
    </message>
    <message>
        <source>Install another licence, or remove this one. Dashboards and alerts go on either way.</source>
        <translation>请安装其他许可证或移除此许可证。无论如何，仪表板和告警都会继续运行。</translation>
    </message>
    <message>
        <source>The nodes do not agree about the licence.</source>
        <translation>各节点对许可证的判断不一致。</translation>
    </message>
    <message>
        <source>The console&apos;s page Licence shows what each believes. Give all the same root_url and the same build.</source>
        <translation>控制台的“许可证”页面显示各节点所见。请让所有节点使用相同的 root_url 和相同的构建。</translation>
    </message>
    <message>
        <source>Somebody tested the contact point.</source>
        <translation>有人测试了该联络点。</translation>
    </message>
    <message>
        <source>It was sent in place of %1, which had not accepted its message.</source>
        <translation>它代替 %1 发送，因为后者未接受消息。</translation>
    </message>
    <message>
        <source>An alert began to fire that the receiver did not know of.</source>
        <translation>一个接收方尚不知道的告警开始触发。</translation>
    </message>
    <message>
        <source>The other nodes did not send it: the database gives a message to one node at a time.</source>
        <translation>其他节点没有发送：数据库同一时间只把一条消息交给一个节点。</translation>
    </message>
    <message>
        <source>Node %1 took it over from node %2, which had not finished in time.</source>
        <translation>节点 %2 未及时完成，由节点 %1 接管。</translation>
    </message>
    <message>
        <source>%1 did not answer: it is busy, cut off, or of an older release.</source>
        <translation>%1 没有响应：它繁忙、失联或版本较旧。</translation>
    </message>
    <message>
        <source>builtin role</source>
        <translation>内置角色</translation>
    </message>
    <message>
        <source>failed to set %L1 permission: expected %L2 or nothing, got &quot;%3&quot;</source>
        <translation>无法设置权限（%L1）：应为 %L2 或留空，实际为“%3”</translation>
    </message>
    <message>
        <source>failed to set builtin role permission: expected the role Viewer, Editor or Admin, got &quot;%1&quot;</source>
        <translation>无法设置内置角色的权限：应为角色 Viewer、Editor 或 Admin，实际为“%1”</translation>
    </message>
    <message>
        <source>Not found</source>
        <translation>未找到</translation>
    </message>
    <message>
        <source>a permission on a service account needs a userId or a teamId</source>
        <translation>服务账号的权限需要 userId 或 teamId</translation>
    </message>
    <message>
        <source>a permission on a team needs a userId</source>
        <translation>团队的权限需要 userId</translation>
    </message>
    <message>
        <source>Viewer, Editor or Admin</source>
        <translation>Viewer、Editor 或 Admin</translation>
    </message>
    <message>
        <source>items[%1] names a user, a team or a role: expected exactly one of them</source>
        <translation>items[%1] 用于指定用户、团队或角色：应恰好指定其中一项</translation>
    </message>
    <message>
        <source>signed in</source>
        <translation>已登录</translation>
    </message>
    <message>
        <source>a person</source>
        <translation>个人用户</translation>
    </message>
    <message>
        <source>server administrators</source>
        <translation>服务器管理员</translation>
    </message>
    <message>
        <source>%L1 or %L2</source>
        <translation>%L1 或 %L2</translation>
    </message>
    <message>
        <source>expected one of %1, got &quot;%2&quot;</source>
        <translation>应为 %1 之一，实际为“%2”</translation>
    </message>
    <message>
        <source>expected dashboard_uid with it</source>
        <translation>应同时提供 dashboard_uid</translation>
    </message>
    <message>
        <source>a time such as 2030-01-31T12:00:00Z</source>
        <translation>形如 2030-01-31T12:00:00Z 的时间</translation>
    </message>
    <message>
        <source>at most 190 characters</source>
        <translation>最多 190 个字符</translation>
    </message>
    <message>
        <source>silence failed validation: %L1</source>
        <translation>静默无效：%L1</translation>
    </message>
    <message>
        <source>silence not found</source>
        <translation>未找到静默</translation>
    </message>
    <message>
        <source>expected at least one</source>
        <translation>应至少有一项</translation>
    </message>
    <message>
        <source>expected one that an alert without labels does not match, else everything would be silenced</source>
        <translation>应有一个不匹配无标签告警的条件，否则所有告警都会被静默</translation>
    </message>
    <message>
        <source>expected a time after startsAt</source>
        <translation>应为晚于 startsAt 的时间</translation>
    </message>
    <message>
        <source>expected a time in the future</source>
        <translation>应为将来的时间</translation>
    </message>
    <message>
        <source>the database cannot be reached</source>
        <translation>无法连接数据库</translation>
    </message>
    <message>
        <source>the receiver was removed from its contact point</source>
        <translation>接收方已从其联络点中移除</translation>
    </message>
    <message>
        <source>%1 alerts</source>
        <translation>%1 个告警</translation>
    </message>
    <message>
        <source>The repeat interval was over, with %L1 still firing.</source>
        <translation>重复间隔已到，仍有 %L1在告警中。</translation>
    </message>
    <message>
        <source>%L1 that the receiver knew as firing had resolved.</source>
        <translation>接收方仍以为在告警中的 %L1已恢复。</translation>
    </message>
    <message>
        <source>%L1 fired, and the receiver did not know of all of them.</source>
        <translation>%L1已触发，其中有接收方尚不知道的。</translation>
    </message>
    <message>
        <source>%L1 fired and %2 had resolved, which the receiver did not know.</source>
        <translation>%L1已触发，%2 个已恢复，而接收方尚不知道。</translation>
    </message>
    <message>
        <source>Node %1 decided it.</source>
        <translation>节点 %1 决定发送此消息。</translation>
    </message>
    <message>
        <source>%L1 Node %2 delivered it with attempt %3.</source>
        <translation>%L1节点 %2 在第 %3 次尝试时投递成功。</translation>
    </message>
    <message>
        <source>%L1 It has arrived.</source>
        <translation>%L1消息已送达。</translation>
    </message>
    <message>
        <source>%L1 It was withheld, since the contact point is on trial.</source>
        <translation>%L1由于联络点处于试运行中，消息未发出。</translation>
    </message>
    <message>
        <source>%L1 It was withheld, since %L2.</source>
        <translation>%L1消息未发出：%L2。</translation>
    </message>
    <message>
        <source>%L1 A newer message that says all of it took its place before it was delivered.</source>
        <translation>%L1投递之前，它已被一条包含其全部内容的新消息取代。</translation>
    </message>
    <message>
        <source>%L1 Nobody knows whether it arrived, and this receiver must not get a message twice.</source>
        <translation>%L1无法确定它是否已送达，而此接收方不能重复收到消息。</translation>
    </message>
    <message>
        <source>%L1 It was not delivered: the receiver refused it.</source>
        <translation>%L1消息未能投递：接收方拒绝了它。</translation>
    </message>
    <message>
        <source>%L1 It was not delivered: %L2.</source>
        <translation>%L1消息未能投递：%L2。</translation>
    </message>
    <message>
        <source>%L1 It is on its way.</source>
        <translation>%L1消息正在发送中。</translation>
    </message>
    <message>
        <source>%L1 It is tried again: %L2.</source>
        <translation>%L1将再次尝试：%L2。</translation>
    </message>
    <message>
        <source>It may have arrived more than once, with the same key, since nobody knows how attempt %1 of node %2 ended: %L3.</source>
        <translation>消息可能以相同的键多次送达，因为无法确定节点 %2 的第 %1 次尝试结果如何：%L3。</translation>
    </message>
    <message>
        <source>A message was written: something fires that the receiver did not know of.</source>
        <translation>已生成消息：有接收方尚不知道的告警触发。</translation>
    </message>
    <message>
        <source>A message was written: something has resolved.</source>
        <translation>已生成消息：有告警已恢复。</translation>
    </message>
    <message>
        <source>A message was written: alerts still fire and the repeat interval is over.</source>
        <translation>已生成消息：告警仍在持续，且重复间隔已到。</translation>
    </message>
    <message>
        <source>A message was written that takes the alerts back: the policies send them to another receiver now.</source>
        <translation>已生成撤回这些告警的消息：策略现在将它们发往另一个接收方。</translation>
    </message>
    <message>
        <source>Nothing was written: the last message is still under way, or will be tried again.</source>
        <translation>未生成消息：上一条消息仍在发送中，或将再次尝试。</translation>
    </message>
    <message>
        <source>Nothing was written: the mute timing &quot;%1&quot; holds.</source>
        <translation>未生成消息：屏蔽时间表“%1”正在生效。</translation>
    </message>
    <message>
        <source>Nothing was written: it is outside of the active timing &quot;%1&quot;.</source>
        <translation>未生成消息：当前不在生效时间表“%1”之内。</translation>
    </message>
    <message>
        <source>Nothing was written: what is new is silenced or inhibited (%1).</source>
        <translation>未生成消息：新增的告警已被静默或抑制（%1）。</translation>
    </message>
    <message>
        <source>Nothing was written: this is a fallback, and the integration before it does not fail.</source>
        <translation>未生成消息：这是备用集成，而它前面的集成没有失败。</translation>
    </message>
    <message>
        <source>Nothing was written: something has resolved, and the receiver does not want to hear of that.</source>
        <translation>未生成消息：有告警已恢复，但接收方不接收恢复通知。</translation>
    </message>
    <message>
        <source>Nothing was written: the receiver knows how things stand.</source>
        <translation>未生成消息：接收方已知道当前状况。</translation>
    </message>
    <message>
        <source>%1 said that it arrived</source>
        <translation>%1 确认消息已送达</translation>
    </message>
    <message>
        <source>%1 had it sent again</source>
        <translation>%1 要求重新发送</translation>
    </message>
    <message>
        <source>cursor is &quot;%1&quot;, expected what a page before called &quot;next&quot;</source>
        <translation>cursor 为“%1”，应为前一页中“next”的值</translation>
    </message>
    <message>
        <source>there is no such message</source>
        <translation>没有这条消息</translation>
    </message>
    <message>
        <source>the message is &quot;%1&quot;: only one that is &quot;unknown&quot; can be settled</source>
        <translation>消息的状态为“%1”：只有状态为“unknown”的消息才能确认结果</translation>
    </message>
    <message>
        <source>it had arrived before</source>
        <translation>消息此前已送达</translation>
    </message>
    <message>
        <source>the database is away</source>
        <translation>数据库不可用</translation>
    </message>
    <message>
        <source>by its settings there was nothing to send</source>
        <translation>按其设置，没有需要发送的内容</translation>
    </message>
    <message>
        <source>expected 0 to %1, got %2</source>
        <translation>应为 0 到 %1，实际为 %2</translation>
    </message>
    <message>
        <source>expected 0 or more, got %1</source>
        <translation>应不小于 0，实际为 %1</translation>
    </message>
    <message>
        <source>there is no data source with uid &quot;%1&quot;</source>
        <translation>没有 uid 为“%1”的数据源</translation>
    </message>
    <message>
        <source>the number of a version</source>
        <translation>版本号</translation>
    </message>
    <message>
        <source>the rule has no version %1</source>
        <translation>该规则没有版本 %1</translation>
    </message>
    <message>
        <source>the bin has no rule with uid &quot;%1&quot;</source>
        <translation>回收站中没有 uid 为“%1”的规则</translation>
    </message>
    <message>
        <source>%1 series: a rule may watch %2 at most</source>
        <translation>%1 个序列：一条规则最多可监视 %2 个</translation>
    </message>
    <message>
        <source>query %1 gave %L2</source>
        <translation>查询 %1 返回了 %L2</translation>
    </message>
    <message>
        <source>query %1: %L2</source>
        <translation>查询 %1：%L2</translation>
    </message>
    <message>
        <source>expression %1: %L2</source>
        <translation>表达式 %1：%L2</translation>
    </message>
    <message>
        <source>the condition is none of the rule&apos;s queries and expressions</source>
        <translation>该条件不是此规则的任何查询或表达式</translation>
    </message>
    <message>
        <source>another node has gone on with the rule</source>
        <translation>另一个节点已接手此规则</translation>
    </message>
    <message>
        <source>writing to %1: %L2</source>
        <translation>写入 %1：%L2</translation>
    </message>
    <message>
        <source>the data source did not answer within %1 s</source>
        <translation>数据源未在 %1 秒内响应</translation>
    </message>
    <message>
        <source>%1 %2: %3 cannot be read, so it stays as it is</source>
        <translation>%1 %2：无法解析 %3，因此保持原样</translation>
    </message>
    <message>
        <source>target_datasource_uid names one of type %1, expected a Prometheus</source>
        <translation>target_datasource_uid 指向类型为 %1 的数据源，应为 Prometheus</translation>
    </message>
    <message>
        <source>the data source has allowAsRecordingRulesTarget switched off</source>
        <translation>该数据源已关闭 allowAsRecordingRulesTarget</translation>
    </message>
    <message>
        <source>the data source answered %1: %2</source>
        <translation>数据源返回 %1：%2</translation>
    </message>
    <message>
        <source>a mapping</source>
        <translation>映射</translation>
    </message>
    <message>
        <source>a duration such as 1m</source>
        <translation>形如 1m 的时长</translation>
    </message>
    <message>
        <source>text by which the rule is known</source>
        <translation>用于标识该规则的文本</translation>
    </message>
    <message>
        <source>%1 was not applied: an earlier rule has its uid %2</source>
        <translation>未应用 %1：前面已有规则使用其 uid %2</translation>
    </message>
    <message>
        <source>%L1 was not applied: %L2</source>
        <translation>未应用 %L1：%L2</translation>
    </message>
    <message>
        <source>rule group %1</source>
        <translation>规则组 %1</translation>
    </message>
    <message>
        <source>the release of rules that no file has any more</source>
        <translation>释放已不在任何文件中的规则</translation>
    </message>
    <message>
        <source>expected json, yaml or hcl, got &quot;%1&quot;</source>
        <translation>应为 json、yaml 或 hcl，实际为“%1”</translation>
    </message>
    <message>
        <source>there is no such alert rule</source>
        <translation>没有这条告警规则</translation>
    </message>
    <message>
        <source>there is no mute timing &quot;%1&quot;</source>
        <translation>没有时间表“%1”</translation>
    </message>
    <message>
        <source>mute timing %1</source>
        <translation>时间表 %1</translation>
    </message>
    <message>
        <source>template %1</source>
        <translation>模板 %1</translation>
    </message>
    <message>
        <source>contact point %1</source>
        <translation>联络点 %1</translation>
    </message>
    <message>
        <source>the matchers of the root are left out, since it takes every alert</source>
        <translation>根策略接收所有告警，因此其匹配条件已略去</translation>
    </message>
    <message>
        <source>the release of what no file has any more</source>
        <translation>释放已不在任何文件中的内容</translation>
    </message>
    <message>
        <source>worseByPercent is %1, expected 0 or more</source>
        <translation>worseByPercent 为 %1，应不小于 0</translation>
    </message>
    <message>
        <source>idleMinutes is %1, expected 0 to %2</source>
        <translation>idleMinutes 为 %1，应为 0 到 %2</translation>
    </message>
    <message>
        <source>no alert of rule &quot;%1&quot; fires with the fingerprint &quot;%2&quot;</source>
        <translation>规则“%1”没有指纹为“%2”且正在告警中的告警</translation>
    </message>
    <message>
        <source>%L1 in place of %2</source>
        <translation>%L1（代替 %2）</translation>
    </message>
    <message>
        <source>Told %L1 at %2 by node %3</source>
        <translation>%L1已于 %2 由节点 %3 发出</translation>
    </message>
    <message>
        <source>Would have been told %L1 at %2, but the contact point was on trial</source>
        <translation>%L1本应于 %2 发出，但联络点当时处于试运行中</translation>
    </message>
    <message>
        <source>Would have been told %L1 at %2, but %L3</source>
        <translation>%L1本应于 %2 发出，但%L3</translation>
    </message>
    <message>
        <source>Perhaps told %L1: nobody knows whether the message of %2 arrived</source>
        <translation>%L1可能已送达：无法确定 %2 的消息是否已送达</translation>
    </message>
    <message>
        <source>Not told %L1, since the message of %2 could not be delivered: %L3</source>
        <translation>%L1未送达，因为 %2 的消息无法投递：%L3</translation>
    </message>
    <message>
        <source>Not told yet %L1: the message of %2 waits (for its turn)</source>
        <translation>%L1尚未送达：%2 的消息正在排队</translation>
    </message>
    <message>
        <source>Not told yet %L1: the message of %2 waits (%L3)</source>
        <translation>%L1尚未送达：%2 的消息正在等待（%L3）</translation>
    </message>
    <message>
        <source>Not told yet %L1: the message of %2 is claimed by node %3</source>
        <translation>%L1尚未送达：%2 的消息正由节点 %3 处理</translation>
    </message>
    <message>
        <source>Not told yet: its group waits for its next message (group wait %1, group interval %2)</source>
        <translation>尚未通知：其分组正在等待下一条消息（分组等待 %1，分组间隔 %2）</translation>
    </message>
    <message>
        <source>Not told by itself: the data source does not answer, and one alert says so for all its rules.</source>
        <translation>未单独通知：数据源没有响应，由一个告警代表其所有规则说明此情况。</translation>
    </message>
    <message>
        <source>Not told: the rule names no contact point.</source>
        <translation>未通知：该规则未指定联络点。</translation>
    </message>
    <message>
        <source>Not told: contact point %1 has no integration.</source>
        <translation>未通知：联络点 %1 没有集成。</translation>
    </message>
    <message>
        <source>Not told: no route takes it to %1; it goes to %2.</source>
        <translation>未通知：没有路由将其发往 %1；它被发往 %2。</translation>
    </message>
    <message>
        <source>acknowledged by %1 at %2</source>
        <translation>已由 %1 认领，时间为 %2</translation>
    </message>
    <message>
        <source>silenced by %1 until %2</source>
        <translation>被 %1 静默至 %2</translation>
    </message>
    <message>
        <source>inhibited by %1</source>
        <translation>被 %1 抑制</translation>
    </message>
    <message>
        <source>inhibited by another alert</source>
        <translation>被另一个告警抑制</translation>
    </message>
    <message>
        <source>muted by the timing &quot;%1&quot;</source>
        <translation>被时间表“%1”屏蔽</translation>
    </message>
    <message>
        <source>outside of the active timing &quot;%1&quot;</source>
        <translation>不在生效时间表“%1”之内</translation>
    </message>
    <message>
        <source>that it fires</source>
        <translation>触发通知</translation>
    </message>
    <message>
        <source>%L1, and not again while it is %L2</source>
        <translation>%L1；在以下情况持续期间不再通知：%L2</translation>
    </message>
    <message>
        <source>%L1, and unchanged since</source>
        <translation>%L1，此后没有变化</translation>
    </message>
    <message>
        <source>Not told: it is %L1</source>
        <translation>未通知：该告警%L1</translation>
    </message>
    <message>
        <source>Not told: this is a fallback, and the integration before it has not failed</source>
        <translation>未通知：这是备用集成，而它前面的集成没有失败</translation>
    </message>
    <message>
        <source>over before a message of it had arrived here</source>
        <translation>在相关消息送达之前就已结束</translation>
    </message>
    <message>
        <source>Not told: it was %L1, and resolved at %2</source>
        <translation>未通知：该告警当时%L1，并于 %2 恢复</translation>
    </message>
    <message>
        <source>Told that it fired, but not that it resolved: the integration has these messages switched off</source>
        <translation>已通知触发，但未通知恢复：该集成已关闭此类消息</translation>
    </message>
    <message>
        <source>that it resolved</source>
        <translation>恢复通知</translation>
    </message>
    <message>
        <source>Not told yet that it resolved: the timing &quot;%1&quot; forbids messages</source>
        <translation>尚未通知恢复：时间表“%1”禁止发送消息</translation>
    </message>
    <message>
        <source>Not told: it is still pending, since %1</source>
        <translation>未通知：该告警自 %1 起仍处于待触发状态</translation>
    </message>
    <message>
        <source>Not told: it was only pending, until %1</source>
        <translation>未通知：该告警仅处于待触发状态，直到 %1</translation>
    </message>
    <message>
        <source>at is %1, expected an instant of the last 30 days</source>
        <translation>at 为 %1，应为最近 30 天内的时刻</translation>
    </message>
    <message>
        <source>expected the uid of an alert rule, or &quot;(received)&quot;, got none</source>
        <translation>应为告警规则的 uid 或“(received)”，但未提供</translation>
    </message>
    <message>
        <source>expected at most %1 each of receivers, integrations, timings, templates and inhibit rules, got %2</source>
        <translation>接收方、集成、时间表、模板和抑制规则各自最多 %1 个，实际为 %2 个</translation>
    </message>
    <message>
        <source>not read: %L1</source>
        <translation>未读取：%L1</translation>
    </message>
    <message>
        <source>a trial needs the old system&apos;s routes: expected alertmanager.yml or exported policies. %1</source>
        <translation>试运行需要旧系统的路由：应提供 alertmanager.yml 或导出的策略。%1</translation>
    </message>
    <message>
        <source>somebody changed contact points or policies meanwhile: import again</source>
        <translation>期间有人修改了联络点或策略：请重新导入</translation>
    </message>
    <message>
        <source>expected 1 to %1, got %2</source>
        <translation>应为 1 到 %1，实际为 %2</translation>
    </message>
    <message>
        <source>there is a trial already: import into it, or end it first</source>
        <translation>已有一个试运行：请导入其中，或先将其结束</translation>
    </message>
    <message>
        <source>alerts that are posted to the Alertmanager API are told as before: the trial has those that come to its own address</source>
        <translation>发往 Alertmanager API 的告警仍照常通知：试运行只处理发往其专用地址的告警</translation>
    </message>
    <message>
        <source>a trial is running: all of this import joins it, and sends nothing until it is made real</source>
        <translation>试运行正在进行：本次导入的全部内容都会加入其中，正式启用之前不发送任何消息</translation>
    </message>
    <message>
        <source>would be taken over: rules %1, recording rules %2, contact points %3, policies %4, timings %5, templates %6, inhibit rules %7</source>
        <translation>将导入：规则 %1，记录规则 %2，联络点 %3，策略 %4，时间表 %5，模板 %6，抑制规则 %7</translation>
    </message>
    <message>
        <source>taken over: rules %1, recording rules %2, contact points %3, policies %4, timings %5, templates %6, inhibit rules %7</source>
        <translation>已导入：规则 %1，记录规则 %2，联络点 %3，策略 %4，时间表 %5，模板 %6，抑制规则 %7</translation>
    </message>
    <message>
        <source>would make a storm of messages, and is 1s here</source>
        <translation>会造成消息风暴，此处改为 1s</translation>
    </message>
    <message>
        <source>the export hides the secret %1: export with decrypt=true, or enter it here</source>
        <translation>导出内容隐藏了机密 %1：请使用 decrypt=true 导出，或在此处输入</translation>
    </message>
    <message>
        <source>an import has one tree, that of %1</source>
        <translation>一次导入只有一棵策略树，即 %1 中的那棵</translation>
    </message>
    <message>
        <source>expected the name of one at the root, got none</source>
        <translation>根策略应指定一个名称，但未提供</translation>
    </message>
    <message>
        <source>the root takes every alert</source>
        <translation>根策略接收所有告警</translation>
    </message>
    <message>
        <source>e-mail leaves as the section [smtp] of the settings says</source>
        <translation>邮件按设置中的 [smtp] 部分发送</translation>
    </message>
    <message>
        <source>files of the old machine are not read: expected the value itself in %1</source>
        <translation>不会读取旧机器上的文件：应在 %1 中直接给出值</translation>
    </message>
    <message>
        <source>there is no such setting here</source>
        <translation>此处没有这项设置</translation>
    </message>
    <message>
        <source>expected an api_key and a routing_key that is no template</source>
        <translation>应提供 api_key 以及不是模板的 routing_key</translation>
    </message>
    <message>
        <source>expected at most 16 KiB</source>
        <translation>最多 16 KiB</translation>
    </message>
    <message>
        <source>there is no integration for %1 here</source>
        <translation>此处没有用于 %1 的集成</translation>
    </message>
    <message>
        <source>expected at most %1 integrations</source>
        <translation>最多 %1 个集成</translation>
    </message>
    <message>
        <source>expected the values themselves in settings</source>
        <translation>应在 settings 中直接给出值</translation>
    </message>
    <message>
        <source>an import adds groups, contactPoints, policies, muteTimes and templates, and deletes nothing</source>
        <translation>导入只添加 groups、contactPoints、policies、muteTimes 和 templates，不删除任何内容</translation>
    </message>
    <message>
        <source>there is more to say than these %1 notes</source>
        <translation>除这 %1 条说明外还有更多</translation>
    </message>
    <message>
        <source>names a variable, which an import does not fill in: expected its value</source>
        <translation>引用了变量，而导入不会替换变量：应给出其值</translation>
    </message>
    <message>
        <source>expected base64, got other characters</source>
        <translation>应为 base64，实际含有其他字符</translation>
    </message>
    <message>
        <source>expected a list of things about alerting, got none of them</source>
        <translation>应为告警相关内容的列表，但其中没有此类内容</translation>
    </message>
    <message>
        <source>expected Prometheus rules (groups), an Alertmanager configuration (route), templates or an export of Grafana, got none of them</source>
        <translation>应为 Prometheus 规则（groups）、Alertmanager 配置（route）、模板或 Grafana 的导出文件，但都不是</translation>
    </message>
    <message>
        <source>expected Prometheus rules (groups), an Alertmanager configuration (route), templates or an export of Grafana, got a resource of kind %1</source>
        <translation>应为 Prometheus 规则（groups）、Alertmanager 配置（route）、模板或 Grafana 的导出文件，实际为 %1 类型的资源</translation>
    </message>
    <message>
        <source>expected a document about alerting, got none</source>
        <translation>应为告警相关的文档，但未提供</translation>
    </message>
    <message>
        <source>the file has %1 bytes: at most 8 MiB are accepted</source>
        <translation>文件有 %1 字节：最多允许 8 MiB</translation>
    </message>
    <message>
        <source>expected the files %1 among those of the import</source>
        <translation>导入的文件中应包含 %1</translation>
    </message>
    <message>
        <source>it was changed here since it was imported</source>
        <translation>导入之后已在此处被修改</translation>
    </message>
    <message>
        <source>contact point</source>
        <translation>联络点</translation>
    </message>
    <message>
        <source>expected 1 to %1 characters that the files give to no other, got &quot;%2&quot;</source>
        <translation>应为 1 到 %1 个字符且在文件中不重复的名称，实际为“%2”</translation>
    </message>
    <message>
        <source>is called &quot;%1&quot; here, since its name is taken</source>
        <translation>因名称已被占用，此处命名为“%1”</translation>
    </message>
    <message>
        <source>integrations of type %1 are stored, but send nothing</source>
        <translation>类型为 %1 的集成会被保存，但不发送任何消息</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is defined by the template &quot;%2&quot; already</source>
        <translation>“%1”已由模板“%2”定义</translation>
    </message>
    <message>
        <source>it would change the messages of all contact points: import it again when the trial is real</source>
        <translation>它会改变所有联络点的消息：请在试运行正式启用后再次导入</translation>
    </message>
    <message>
        <source>it is set to %1 here</source>
        <translation>此处已设置为 %1</translation>
    </message>
    <message>
        <source>the files have no receiver &quot;%1&quot;: it tells nobody until it is imported or filled in</source>
        <translation>文件中没有接收方“%1”：在导入或填写之前，它不会通知任何人</translation>
    </message>
    <message>
        <source>replaces the tree of an earlier import</source>
        <translation>将替换先前导入的策略树</translation>
    </message>
    <message>
        <source>stands beside the policies that were made here, and takes imported and received alerts</source>
        <translation>与在此处创建的策略并存，处理导入的和接收到的告警</translation>
    </message>
    <message>
        <source>a tool writes the policies by the provisioning API: it has to keep the route with %1</source>
        <translation>有工具通过预配 API 写入策略：它必须保留带有 %1 的路由</translation>
    </message>
    <message>
        <source>an entry without a name</source>
        <translation>没有名称的条目</translation>
    </message>
    <message>
        <source>expected either alert or record, got both</source>
        <translation>应只有 alert 或 record 之一，实际两者都有</translation>
    </message>
    <message>
        <source>expected either alert or record, got neither</source>
        <translation>应有 alert 或 record 之一，实际两者都没有</translation>
    </message>
    <message>
        <source>expected the name of the group, got none</source>
        <translation>应为规则组的名称，但未提供</translation>
    </message>
    <message>
        <source>expected at most 100, of 16 KiB together</source>
        <translation>最多 100 个，合计不超过 16 KiB</translation>
    </message>
    <message>
        <source>alerts are not relabelled here, so external_labels are left out too</source>
        <translation>此处不会对告警重写标签，因此 external_labels 也已略去</translation>
    </message>
    <message>
        <source>expected at most 1 KiB</source>
        <translation>最多 1 KiB</translation>
    </message>
    <message>
        <source>$externalLabels stay empty: expected the prometheus.yml that has them among the files</source>
        <translation>$externalLabels 保持为空：文件中应包含定义它们的 prometheus.yml</translation>
    </message>
    <message>
        <source>stays as it is written: %1</source>
        <translation>保持原样：%1</translation>
    </message>
    <message>
        <source>the function query finds nothing here: templates ask no data source</source>
        <translation>函数 query 在此处不会返回结果：模板不查询数据源</translation>
    </message>
    <message>
        <source>expected the data source that the rules ask (of type prometheus: none yet), got &quot;%1&quot;</source>
        <translation>应为规则所查询的数据源（类型为 prometheus 的：尚无），实际为“%1”</translation>
    </message>
    <message>
        <source>expected the data source that the rules ask (of type prometheus: %1), got &quot;%2&quot;</source>
        <translation>应为规则所查询的数据源（类型为 prometheus 的：%1），实际为“%2”</translation>
    </message>
    <message>
        <source>expected a folder that exists, got &quot;%1&quot;</source>
        <translation>应为已存在的文件夹，实际为“%1”</translation>
    </message>
    <message>
        <source>is evaluated each %1 instead of %2: intervals are multiples of 10s, from min_interval on</source>
        <translation>每 %1 而不是每 %2 评估一次：间隔须为 10s 的倍数，且不小于 min_interval</translation>
    </message>
    <message>
        <source>ask &quot;%1&quot; instead</source>
        <translation>改为查询“%1”</translation>
    </message>
    <message>
        <source>fail until there is</source>
        <translation>在该数据源存在之前会失败</translation>
    </message>
    <message>
        <source>recording rules are paused: resume them when the old system has ceased to record</source>
        <translation>记录规则已暂停：请在旧系统停止记录后恢复它们</translation>
    </message>
    <message>
        <source>the rule &quot;%1&quot; was made or changed here</source>
        <translation>规则“%1”是在此处创建或修改的</translation>
    </message>
    <message>
        <source>the import itself will need the data source that these rules ask</source>
        <translation>正式导入时需要这些规则所查询的数据源</translation>
    </message>
    <message>
        <source>the mail server is slow: the other addresses follow</source>
        <translation>邮件服务器较慢：其余地址稍后发送</translation>
    </message>
    <message>
        <source>the contact point still has its placeholder address: set a real one</source>
        <translation>联络点仍在使用占位地址：请设置真实地址</translation>
    </message>
    <message>
        <source>no e-mail can be sent: set up [smtp] in the configuration</source>
        <translation>无法发送邮件：请在配置中设置 [smtp]</translation>
    </message>
    <message>
        <source>expected at least one e-mail address</source>
        <translation>应至少有一个邮箱地址</translation>
    </message>
    <message>
        <source>no admin configuration available</source>
        <translation>没有可用的管理配置</translation>
    </message>
    <message>
        <source>a data source of the type alertmanager with handleGrafanaManagedAlerts</source>
        <translation>类型为 alertmanager 且启用了 handleGrafanaManagedAlerts 的数据源</translation>
    </message>
    <message>
        <source>all, internal or external</source>
        <translation>all、internal 或 external</translation>
    </message>
    <message>
        <source>expected none here: make each %L1</source>
        <translation>此处应为空：请为每一个创建%L1</translation>
    </message>
    <message>
        <source>&quot;external&quot; needs %L1</source>
        <translation>“external”需要%L1</translation>
    </message>
    <message>
        <source>alerts go to external Alertmanagers only</source>
        <translation>告警只发往外部 Alertmanager</translation>
    </message>
    <message>
        <source>it writes more than %1 bytes</source>
        <translation>其输出超过 %1 字节</translation>
    </message>
    <message>
        <source>The receiver</source>
        <translation>接收方</translation>
    </message>
    <message>
        <source>expected 1 to %1 integrations, got none</source>
        <translation>应有 1 到 %1 个集成，实际没有</translation>
    </message>
    <message>
        <source>expected 1 to %1 integrations, got more</source>
        <translation>应有 1 到 %1 个集成，实际更多</translation>
    </message>
    <message>
        <source>the integration would send no message</source>
        <translation>该集成不会发送任何消息</translation>
    </message>
    <message>
        <source>an object of texts</source>
        <translation>值为文本的对象</translation>
    </message>
    <message>
        <source>a time such as 2024-05-15T10:20:30Z</source>
        <translation>形如 2024-05-15T10:20:30Z 的时间</translation>
    </message>
    <message>
        <source>expected a value, got none</source>
        <translation>应提供一个值，但未提供</translation>
    </message>
    <message>
        <source>expected POST or PUT, not %1</source>
        <translation>应为 POST 或 PUT，而不是 %1</translation>
    </message>
    <message>
        <source>expected an address that begins with http:// or https://</source>
        <translation>应为以 http:// 或 https:// 开头的地址</translation>
    </message>
    <message>
        <source>messages of the type &quot;%1&quot; cannot be sent by this version</source>
        <translation>此版本无法发送类型为“%1”的消息</translation>
    </message>
    <message>
        <source>expected the url of a Slack webhook, or a token and a recipient</source>
        <translation>应提供 Slack Webhook 的 url，或者令牌和接收者</translation>
    </message>
    <message>
        <source>the receiver answered %1</source>
        <translation>接收方返回 %1</translation>
    </message>
    <message>
        <source>the receiver answered %1: %2</source>
        <translation>接收方返回 %1：%2</translation>
    </message>
    <message>
        <source>expected at most %1, got %2</source>
        <translation>最多 %1，实际为 %2</translation>
    </message>
    <message>
        <source>the text of a template</source>
        <translation>模板的文本</translation>
    </message>
    <message>
        <source>Alert notification not found</source>
        <translation>未找到告警通知渠道</translation>
    </message>
    <message>
        <source>expected &quot;%1&quot;, by which dashboards know the channel, got &quot;%2&quot;</source>
        <translation>应为仪表板引用该渠道所用的“%1”，实际为“%2”</translation>
    </message>
    <message>
        <source>an alert notification or contact point &quot;%1&quot; exists already</source>
        <translation>已存在名为“%1”的告警通知渠道或联络点</translation>
    </message>
    <message>
        <source>Alert not found</source>
        <translation>未找到告警</translation>
    </message>
    <message>
        <source>there is no dashboard &quot;%1&quot;</source>
        <translation>没有仪表板“%1”</translation>
    </message>
    <message>
        <source>Access denied to the rules of this dashboard&apos;s folder</source>
        <translation>无权访问此仪表板所在文件夹的规则</translation>
    </message>
    <message>
        <source>expected a duration such as 5m, got &quot;%1&quot;</source>
        <translation>应为形如 5m 的时长，实际为“%1”</translation>
    </message>
    <message>
        <source>%1 is a variable, which an alert cannot have</source>
        <translation>%1 是变量，告警中不能使用变量</translation>
    </message>
    <message>
        <source>there is no data source &quot;%1&quot;</source>
        <translation>没有数据源“%1”</translation>
    </message>
    <message>
        <source>the panel has no query &quot;%1&quot;</source>
        <translation>该面板没有查询“%1”</translation>
    </message>
    <message>
        <source>expected a range that begins before it ends</source>
        <translation>应为开始早于结束的时间范围</translation>
    </message>
    <message>
        <source>expected at most %1 bytes of queries</source>
        <translation>查询最多 %1 字节</translation>
    </message>
    <message>
        <source>expected at most %1 bytes, got %2</source>
        <translation>最多 %1 字节，实际为 %2</translation>
    </message>
    <message>
        <source>the dashboard has no panel %1 with an alert</source>
        <translation>该仪表板没有带告警的面板 %1</translation>
    </message>
    <message>
        <source>the node ended, stood still or lost the database while it sent</source>
        <translation>节点在发送过程中退出、停顿或与数据库断开</translation>
    </message>
    <message>
        <source>nobody knows whether it arrived, and it must not arrive twice</source>
        <translation>无法确定是否已送达，而它不能重复送达</translation>
    </message>
    <message>
        <source>delivered late: another node had taken the message over</source>
        <translation>投递延迟：另一个节点已接管此消息</translation>
    </message>
    <message>
        <source>no such picture: those of alerts are shown for 7 days</source>
        <translation>没有这张图片：告警图片只保留 7 天</translation>
    </message>
    <message>
        <source>this node is too busy for pictures</source>
        <translation>此节点太忙，无法生成图片</translation>
    </message>
    <message>
        <source>expected at most %1 KiB, got %2 bytes</source>
        <translation>最多 %1 KiB，实际为 %2 字节</translation>
    </message>
    <message>
        <source>at least one label</source>
        <translation>至少一个标签</translation>
    </message>
    <message>
        <source>texts without NUL</source>
        <translation>不含 NUL 的文本</translation>
    </message>
    <message>
        <source>a time that is not before startsAt</source>
        <translation>不早于 startsAt 的时间</translation>
    </message>
    <message>
        <source>expected a list of at most %1 alerts, got %2</source>
        <translation>应为最多包含 %1 个告警的列表，实际为 %2 个</translation>
    </message>
    <message>
        <source>expected a list of at most %1 alerts, got no list</source>
        <translation>应为最多包含 %1 个告警的列表，实际不是列表</translation>
    </message>
    <message>
        <source>%L1 (alerts received: %2)</source>
        <translation>%L1（已接收的告警：%2）</translation>
    </message>
    <message>
        <source>the trial has ended</source>
        <translation>试运行已结束</translation>
    </message>
    <message>
        <source>%1 new alerts are refused: %2 are firing already</source>
        <translation>%1 个新告警被拒绝：已有 %2 个在告警中</translation>
    </message>
    <message>
        <source>query %1 gives no times, so it is asked for each evaluation: choose a shorter time</source>
        <translation>查询 %1 不返回时间，因此每次评估都要单独查询：请选择更短的时间</translation>
    </message>
    <message>
        <source>the rehearsal needs %1 queries, at most %2 are asked: choose a shorter time or fewer rules</source>
        <translation>演练需要 %1 次查询，而最多只执行 %2 次：请选择更短的时间或更少的规则</translation>
    </message>
    <message>
        <source>The data source was asked for long stretches: a query that sums up its whole range may differ.</source>
        <translation>数据源是按较长的时间段查询的：对整个时间范围做汇总的查询，结果可能不同。</translation>
    </message>
    <message>
        <source>rules cannot ask data sources of type &quot;%1&quot;</source>
        <translation>规则无法查询类型为“%1”的数据源</translation>
    </message>
    <message>
        <source>the rule has too many series for %1 queries: choose a shorter time</source>
        <translation>该规则的序列太多，%1 次查询无法完成：请选择更短的时间</translation>
    </message>
    <message>
        <source>alerts change more than %1 times: choose a shorter time</source>
        <translation>告警变化超过 %1 次：请选择更短的时间</translation>
    </message>
    <message>
        <source>The first %1 messages are listed; all are counted.</source>
        <translation>仅列出前 %1 条消息；所有消息均已计数。</translation>
    </message>
    <message>
        <source>Policies or contact points have changed since this time began: &quot;before&quot; is by those of today.</source>
        <translation>自该时段开始以来，策略或联络点已有变化：“之前”按当前的配置计算。</translation>
    </message>
    <message>
        <source>%1 rehearsals run on this node: try again in a moment</source>
        <translation>此节点上正在进行 %1 个演练：请稍后再试</translation>
    </message>
    <message>
        <source>the rehearsal was broken off</source>
        <translation>演练已中断</translation>
    </message>
    <message>
        <source>the rehearsal was not over in %1 s: choose a shorter time</source>
        <translation>演练未在 %1 秒内完成：请选择更短的时间</translation>
    </message>
    <message>
        <source>from is %1 and to is %2: expected a past time of at most 7 days</source>
        <translation>from 为 %1，to 为 %2：应为过去最长 7 天的时间范围</translation>
    </message>
    <message>
        <source>alerts changed more than %1 times: choose a shorter time</source>
        <translation>告警已变化超过 %1 次：请选择更短的时间</translation>
    </message>
    <message>
        <source>intervalSeconds is %1, expected a multiple of 10 up to a week</source>
        <translation>intervalSeconds 为 %1，应为 10 的倍数且不超过一周</translation>
    </message>
    <message>
        <source>query %1 asks &quot;%2&quot;: %L3</source>
        <translation>查询 %1 使用“%2”：%L3</translation>
    </message>
    <message>
        <source>expected what is edited as rule, policies or bulk, got none of them</source>
        <translation>应以 rule、policies 或 bulk 给出所编辑的内容，但均未提供</translation>
    </message>
    <message>
        <source>invalid configuration: %L1</source>
        <translation>配置无效：%L1</translation>
    </message>
    <message>
        <source>invalid object specification: %L1</source>
        <translation>内容无效：%L1</translation>
    </message>
    <message>
        <source>the configuration has no version %1</source>
        <translation>该配置没有版本 %1</translation>
    </message>
    <message>
        <source>invalid object specification: %1 integration: %L2</source>
        <translation>内容无效：%1 集成：%L2</translation>
    </message>
    <message>
        <source>expected a token, since a webhook cannot edit its messages</source>
        <translation>应提供令牌，因为 Webhook 无法编辑其消息</translation>
    </message>
    <message>
        <source>one of %1</source>
        <translation>%1 之一</translation>
    </message>
    <message>
        <source>expected it anew, since the address has changed</source>
        <translation>地址已更改，因此需要重新输入</translation>
    </message>
    <message>
        <source>expected a name such as X-Team and a value of one line</source>
        <translation>应为形如 X-Team 的名称和单行的值</translation>
    </message>
    <message>
        <source>a whole number from 0</source>
        <translation>不小于 0 的整数</translation>
    </message>
    <message>
        <source>a duration such as 5m</source>
        <translation>形如 5m 的时长</translation>
    </message>
    <message>
        <source>true or false</source>
        <translation>true 或 false</translation>
    </message>
    <message>
        <source>expected %L1, got &quot;%2&quot;</source>
        <translation>应为 %L1，实际为“%2”</translation>
    </message>
    <message>
        <source>Webhook URL</source>
        <translation>Webhook URL</translation>
    </message>
    <message>
        <source>Whether a message is sent again when nobody knows if it arrived.</source>
        <translation>无法确定消息是否已送达时，是否重新发送。</translation>
    </message>
    <message>
        <source>Fall back after</source>
        <translation>启用备用前等待</translation>
    </message>
    <message>
        <source>Such as 5m. The next integration stands by, and is told only of what this one has not accepted by then.</source>
        <translation>例如 5m。下一个集成处于待命状态，只会收到此集成届时仍未接受的消息。</translation>
    </message>
    <message>
        <source>Fall back to</source>
        <translation>备用联络点</translation>
    </message>
    <message>
        <source>A contact point that is told instead of the next integration.</source>
        <translation>代替下一个集成接收通知的联络点。</translation>
    </message>
    <message>
        <source>Separate the members of a cluster with commas.</source>
        <translation>用逗号分隔集群的各个成员。</translation>
    </message>
    <message>
        <source>Avatar URL</source>
        <translation>头像 URL</translation>
    </message>
    <message>
        <source>Use the name that the webhook has in Discord</source>
        <translation>使用 Webhook 在 Discord 中的名称</translation>
    </message>
    <message>
        <source>Separated by commas, semicolons or lines.</source>
        <translation>用逗号、分号或换行分隔。</translation>
    </message>
    <message>
        <source>One e-mail for all addresses</source>
        <translation>所有地址共用一封邮件</translation>
    </message>
    <message>
        <source>Replaces the HTML part. Inserted values are escaped.</source>
        <translation>替换 HTML 部分。插入的值会被转义。</translation>
    </message>
    <message>
        <source>Close the alert when it resolves</source>
        <translation>告警恢复时将其关闭</translation>
    </message>
    <message>
        <source>P1 to P5.</source>
        <translation>P1 到 P5。</translation>
    </message>
    <message>
        <source>Take the priority from the label og_priority</source>
        <translation>从标签 og_priority 获取优先级</translation>
    </message>
    <message>
        <source>Send labels as</source>
        <translation>标签的发送形式</translation>
    </message>
    <message>
        <source>One a line, such as team: ops. Kinds are team, user, escalation and schedule.</source>
        <translation>每行一个，例如 team: ops。类型有 team、user、escalation 和 schedule。</translation>
    </message>
    <message>
        <source>Integration key</source>
        <translation>集成密钥</translation>
    </message>
    <message>
        <source>critical, error, warning or info.</source>
        <translation>critical、error、warning 或 info。</translation>
    </message>
    <message>
        <source>Client URL</source>
        <translation>客户端 URL</translation>
    </message>
    <message>
        <source>One name: value a line.</source>
        <translation>每行一个“名称: 值”。</translation>
    </message>
    <message>
        <source>User key</source>
        <translation>用户密钥</translation>
    </message>
    <message>
        <source>Separated by commas.</source>
        <translation>用逗号分隔。</translation>
    </message>
    <message>
        <source>Priority while firing</source>
        <translation>告警中的优先级</translation>
    </message>
    <message>
        <source>From -2 to 2, which repeats until somebody confirms.</source>
        <translation>从 -2 到 2；为 2 时会重复提醒，直到有人确认。</translation>
    </message>
    <message>
        <source>Priority when resolved</source>
        <translation>恢复时的优先级</translation>
    </message>
    <message>
        <source>Seconds between repeats</source>
        <translation>重复间隔（秒）</translation>
    </message>
    <message>
        <source>With priority 2; at least 30.</source>
        <translation>用于优先级 2；至少为 30。</translation>
    </message>
    <message>
        <source>Seconds until repeats end</source>
        <translation>重复持续时间（秒）</translation>
    </message>
    <message>
        <source>With priority 2; at most 10800.</source>
        <translation>用于优先级 2；最多为 10800。</translation>
    </message>
    <message>
        <source>Sound while firing</source>
        <translation>告警中的提示音</translation>
    </message>
    <message>
        <source>Sound when resolved</source>
        <translation>恢复时的提示音</translation>
    </message>
    <message>
        <source>Either this, or a token and a recipient.</source>
        <translation>填写此项，或者填写令牌和接收者。</translation>
    </message>
    <message>
        <source>A channel or a member, by name or ID.</source>
        <translation>频道或成员的名称或 ID。</translation>
    </message>
    <message>
        <source>Edit the message when the group changes</source>
        <translation>分组变化时编辑原消息</translation>
    </message>
    <message>
        <source>Needs a token.</source>
        <translation>需要令牌。</translation>
    </message>
    <message>
        <source>User name</source>
        <translation>用户名</translation>
    </message>
    <message>
        <source>Icon emoji</source>
        <translation>图标表情</translation>
    </message>
    <message>
        <source>Icon URL</source>
        <translation>图标 URL</translation>
    </message>
    <message>
        <source>Mention members</source>
        <translation>提及成员</translation>
    </message>
    <message>
        <source>IDs, separated by commas.</source>
        <translation>ID，用逗号分隔。</translation>
    </message>
    <message>
        <source>Mention groups</source>
        <translation>提及用户组</translation>
    </message>
    <message>
        <source>Mention the channel</source>
        <translation>提及频道</translation>
    </message>
    <message>
        <source>Section title</source>
        <translation>小节标题</translation>
    </message>
    <message>
        <source>Bot token</source>
        <translation>机器人令牌</translation>
    </message>
    <message>
        <source>Chat ID</source>
        <translation>聊天 ID</translation>
    </message>
    <message>
        <source>Thread ID</source>
        <translation>话题 ID</translation>
    </message>
    <message>
        <source>No previews of links</source>
        <translation>不显示链接预览</translation>
    </message>
    <message>
        <source>No forwarding or saving</source>
        <translation>禁止转发和保存</translation>
    </message>
    <message>
        <source>No sound</source>
        <translation>无提示音</translation>
    </message>
    <message>
        <source>REST endpoint URL</source>
        <translation>REST 端点 URL</translation>
    </message>
    <message>
        <source>With its API key and routing key.</source>
        <translation>包含其 API 密钥和路由密钥。</translation>
    </message>
    <message>
        <source>Message type</source>
        <translation>消息类型</translation>
    </message>
    <message>
        <source>CRITICAL, WARNING or INFO.</source>
        <translation>CRITICAL、WARNING 或 INFO。</translation>
    </message>
    <message>
        <source>Authorization scheme</source>
        <translation>授权方案</translation>
    </message>
    <message>
        <source>Authorization credentials</source>
        <translation>授权凭据</translation>
    </message>
    <message>
        <source>Extra headers</source>
        <translation>额外的请求头</translation>
    </message>
    <message>
        <source>Most alerts in a message</source>
        <translation>每条消息的最大告警数</translation>
    </message>
    <message>
        <source>0 means all.</source>
        <translation>0 表示全部。</translation>
    </message>
    <message>
        <source>Custom payload</source>
        <translation>自定义消息体</translation>
    </message>
    <message>
        <source>Replaces the whole body.</source>
        <translation>替换整个请求体。</translation>
    </message>
    <message>
        <source>Payload variables</source>
        <translation>消息体变量</translation>
    </message>
    <message>
        <source>One name: value a line; the template reads .Vars.name.</source>
        <translation>每行一个“名称: 值”；模板通过 .Vars.name 读取。</translation>
    </message>
    <message>
        <source>Signing secret</source>
        <translation>签名密钥</translation>
    </message>
    <message>
        <source>Signs the body with HMAC-SHA256.</source>
        <translation>使用 HMAC-SHA256 对请求体签名。</translation>
    </message>
    <message>
        <source>Signature header</source>
        <translation>签名请求头</translation>
    </message>
    <message>
        <source>Timestamp header</source>
        <translation>时间戳请求头</translation>
    </message>
    <message>
        <source>If set, the time is sent in it and signed with the body.</source>
        <translation>如果设置，时间会放在其中发送，并与请求体一起签名。</translation>
    </message>
    <message>
        <source>Accept any certificate</source>
        <translation>接受任何证书</translation>
    </message>
    <message>
        <source>Client certificate</source>
        <translation>客户端证书</translation>
    </message>
    <message>
        <source>Client key</source>
        <translation>客户端密钥</translation>
    </message>
    <message>
        <source>Is stored and exported, but sends nothing</source>
        <translation>会被保存和导出，但不发送任何消息</translation>
    </message>
    <message>
        <source>Sends messages to a Discord channel</source>
        <translation>向 Discord 频道发送消息</translation>
    </message>
    <message>
        <source>Sends messages by the SMTP server of the node</source>
        <translation>通过节点的 SMTP 服务器发送消息</translation>
    </message>
    <message>
        <source>Sends messages to a Google Chat room</source>
        <translation>向 Google Chat 聊天室发送消息</translation>
    </message>
    <message>
        <source>Opens and closes alerts of OpsGenie</source>
        <translation>在 OpsGenie 中创建和关闭告警</translation>
    </message>
    <message>
        <source>Opens and resolves incidents of PagerDuty</source>
        <translation>在 PagerDuty 中创建和解决事件</translation>
    </message>
    <message>
        <source>Hands alerts to an Alertmanager</source>
        <translation>将告警转交给 Alertmanager</translation>
    </message>
    <message>
        <source>Sends messages by Pushover</source>
        <translation>通过 Pushover 发送消息</translation>
    </message>
    <message>
        <source>Sends messages to a Slack channel</source>
        <translation>向 Slack 频道发送消息</translation>
    </message>
    <message>
        <source>Sends messages to a channel of Microsoft Teams</source>
        <translation>向 Microsoft Teams 频道发送消息</translation>
    </message>
    <message>
        <source>Sends messages to a Telegram chat</source>
        <translation>向 Telegram 聊天发送消息</translation>
    </message>
    <message>
        <source>Sends alerts to VictorOps</source>
        <translation>向 VictorOps 发送告警</translation>
    </message>
    <message>
        <source>Posts messages to an address as JSON</source>
        <translation>以 JSON 格式向某个地址发送消息</translation>
    </message>
    <message>
        <source>matcher of &quot;%1&quot;: %L2</source>
        <translation>“%1”的匹配条件：%L2</translation>
    </message>
    <message>
        <source>bad matcher &quot;%1&quot;: expected a label, one of = != =~ !~ and a value, such as severity=&quot;high&quot;</source>
        <translation>匹配条件“%1”有误：应由标签、= != =~ !~ 之一和值组成，例如 severity=&quot;high&quot;</translation>
    </message>
    <message>
        <source>a matcher has no label: expected its name, such as severity</source>
        <translation>有匹配条件缺少标签：应给出其名称，例如 severity</translation>
    </message>
    <message>
        <source>matcher of %1: &quot;%2&quot; is no regular expression: %L3</source>
        <translation>%1 的匹配条件：“%2”不是正则表达式：%L3</translation>
    </message>
    <message>
        <source>there is no contact point &quot;%1&quot;</source>
        <translation>没有联络点“%1”</translation>
    </message>
    <message>
        <source>expected each label once, got &quot;%1&quot; again or empty</source>
        <translation>每个标签只应出现一次，而“%1”重复或为空</translation>
    </message>
    <message>
        <source>&quot;...&quot; means all labels and stands alone</source>
        <translation>“...”表示所有标签，必须单独使用</translation>
    </message>
    <message>
        <source>%1there is no mute timing &quot;%2&quot;</source>
        <translation>%1没有时间表“%2”</translation>
    </message>
    <message>
        <source>contact point &quot;%1&quot; has fallbackTo &quot;%2&quot;: expected another one that exists</source>
        <translation>联络点“%1”的 fallbackTo 为“%2”：应为另一个已存在的联络点</translation>
    </message>
    <message>
        <source>name of a %L1: expected 1 to %2 characters, got %3</source>
        <translation>%L1的名称：应为 1 到 %2 个字符，实际为 %3 个</translation>
    </message>
    <message>
        <source>a %L1 with this name already exists: &quot;%2&quot;</source>
        <translation>已存在同名的%L1：“%2”</translation>
    </message>
    <message>
        <source>a contact point with uid &quot;%1&quot; exists already</source>
        <translation>已存在 uid 为“%1”的联络点</translation>
    </message>
    <message>
        <source>there are %1 integrations: at most %2 are accepted</source>
        <translation>共有 %1 个集成：最多允许 %2 个</translation>
    </message>
    <message>
        <source>the root policy needs a contact point</source>
        <translation>根策略需要一个联络点</translation>
    </message>
    <message>
        <source>the root policy takes every alert and has no matchers</source>
        <translation>根策略接收所有告警，不能有匹配条件</translation>
    </message>
    <message>
        <source>mute timing</source>
        <translation>时间表</translation>
    </message>
    <message>
        <source>expected %1, got &quot;%2&quot;: somebody has changed &quot;%3&quot; meanwhile</source>
        <translation>应为 %1，实际为“%2”：期间有人修改了“%3”</translation>
    </message>
    <message>
        <source>there is nothing called &quot;%1&quot;</source>
        <translation>没有名为“%1”的对象</translation>
    </message>
    <message>
        <source>contact point &quot;%1&quot;</source>
        <translation>联络点“%1”</translation>
    </message>
    <message>
        <source>the tree of notification policies</source>
        <translation>通知策略树</translation>
    </message>
    <message>
        <source>mute timing &quot;%1&quot;</source>
        <translation>时间表“%1”</translation>
    </message>
    <message>
        <source>object not found: contact point with uid &apos;%1&apos; not found</source>
        <translation>未找到 uid 为“%1”的联络点</translation>
    </message>
    <message>
        <source>%L1 is used by a notification policy: change that first</source>
        <translation>%L1正被通知策略使用：请先修改该策略</translation>
    </message>
    <message>
        <source>invalid object specification: a mute timing with this name already exists: &quot;%1&quot;</source>
        <translation>内容无效：已存在同名的时间表：“%1”</translation>
    </message>
    <message>
        <source>mute timing &quot;%1&quot; is used by a notification policy: change that first</source>
        <translation>时间表“%1”正被通知策略使用：请先修改该策略</translation>
    </message>
    <message>
        <source>the configuration was changed by somebody else: this edit is of version %1, and it has version %2</source>
        <translation>配置已被他人修改：本次编辑基于版本 %1，而当前为版本 %2</translation>
    </message>
    <message>
        <source>expected [label, operator, value] with one of = != =~ !~, got %1</source>
        <translation>应为 [标签, 运算符, 值]，运算符为 = != =~ !~ 之一，实际为 %1</translation>
    </message>
    <message>
        <source>a duration above 0, such as 5m</source>
        <translation>大于 0 的时长（如 5m）</translation>
    </message>
    <message>
        <source>a duration such as 30s</source>
        <translation>形如 30s 的时长</translation>
    </message>
    <message>
        <source>invalid object specification: %1group_interval is %2, which would make a storm of messages: expected at least 1s, usual is 5m</source>
        <translation>内容无效：%1group_interval 为 %2，会造成消息风暴：应至少为 1s，通常为 5m</translation>
    </message>
    <message>
        <source>%L1 follows a panel&apos;s alert: change it in the dashboard, or import it as a rule of its own</source>
        <translation>%L1跟随某个面板的告警：请在仪表板中修改，或将其导入为独立的规则</translation>
    </message>
    <message>
        <source>%L1 was provisioned by the API and can only be changed there</source>
        <translation>%L1是通过 API 预配的，只能通过 API 修改</translation>
    </message>
    <message>
        <source>%L1 was provisioned by a file and can only be changed there</source>
        <translation>%L1是通过文件预配的，只能在文件中修改</translation>
    </message>
    <message>
        <source>expected %L1, not %2</source>
        <translation>应为 %L1，而不是 %2</translation>
    </message>
    <message>
        <source>&quot;sunday&quot; by itself, since weeks begin with it</source>
        <translation>单独的“sunday”（因为一周从这天开始）</translation>
    </message>
    <message>
        <source>start_time before end_time, both as &quot;HH:MM&quot;</source>
        <translation>start_time 早于 end_time，且格式均为“HH:MM”</translation>
    </message>
    <message>
        <source>one value or &quot;first:last&quot;</source>
        <translation>单个值或“起始:结束”</translation>
    </message>
    <message>
        <source>rulegroup not found</source>
        <translation>未找到规则组</translation>
    </message>
    <message>
        <source>invalid alert rule: %L1</source>
        <translation>告警规则无效：%L1</translation>
    </message>
    <message>
        <source>expected text that is not empty</source>
        <translation>应为非空文本</translation>
    </message>
    <message>
        <source>%1 has %2 characters: at most %3 are accepted</source>
        <translation>%1 有 %2 个字符：最多允许 %3 个</translation>
    </message>
    <message>
        <source>expected text that begins with no control character</source>
        <translation>应为不以控制字符开头的文本</translation>
    </message>
    <message>
        <source>expected 1 to %1 queries and expressions, got %2</source>
        <translation>应有 1 到 %1 个查询和表达式，实际为 %2 个</translation>
    </message>
    <message>
        <source>condition %1 does not exist, expected one of %2</source>
        <translation>条件 %1 不存在，应为 %2 之一</translation>
    </message>
    <message>
        <source>two queries are called %1, expected a refId of its own for each</source>
        <translation>有两个查询都名为 %1，每个查询应有各自的 refId</translation>
    </message>
    <message>
        <source>expected a name of letters, digits, _ and : that begins with no digit, got &quot;%1&quot;</source>
        <translation>应为由字母、数字、_ 和 : 组成且不以数字开头的名称，实际为“%1”</translation>
    </message>
    <message>
        <source>expected the refId of one of the rule&apos;s queries, got &quot;%1&quot;</source>
        <translation>应为该规则中某个查询的 refId，实际为“%1”</translation>
    </message>
    <message>
        <source>__dashboardUid__ has %1 characters: at most %2 are accepted</source>
        <translation>__dashboardUid__ 有 %1 个字符：最多允许 %2 个</translation>
    </message>
    <message>
        <source>it has %1 bytes: at most %2 are accepted</source>
        <translation>大小为 %1 字节：最多允许 %2 字节</translation>
    </message>
    <message>
        <source>expected a multiple of %1 seconds above 0, got %2</source>
        <translation>应为 %1 秒的正整数倍，实际为 %2</translation>
    </message>
    <message>
        <source>expected at most %1 seconds, got %2</source>
        <translation>最多 %1 秒，实际为 %2</translation>
    </message>
    <message>
        <source>name of the rule group</source>
        <translation>规则组的名称</translation>
    </message>
    <message>
        <source>the group has %1 rules: at most %2 are accepted</source>
        <translation>该组有 %1 条规则：最多允许 %2 条</translation>
    </message>
    <message>
        <source>uid %1 is in the group twice</source>
        <translation>uid %1 在该组中出现了两次</translation>
    </message>
    <message>
        <source>expected seconds before the evaluation with from ≥ to ≥ 0, got %1</source>
        <translation>应为评估之前的秒数，且 from ≥ to ≥ 0，实际为 %1</translation>
    </message>
    <message>
        <source>one of NoData, Alerting, OK, KeepLast</source>
        <translation>NoData、Alerting、OK、KeepLast 之一</translation>
    </message>
    <message>
        <source>one of Error, Alerting, OK, KeepLast</source>
        <translation>Error、Alerting、OK、KeepLast 之一</translation>
    </message>
    <message>
        <source>names with texts</source>
        <translation>名称与文本的对应关系</translation>
    </message>
    <message>
        <source>whole seconds</source>
        <translation>整数秒</translation>
    </message>
    <message>
        <source>failed to update rule group: %L1</source>
        <translation>无法更新规则组：%L1</translation>
    </message>
    <message>
        <source>alert rule &quot;%1&quot;</source>
        <translation>告警规则“%1”</translation>
    </message>
    <message>
        <source>alert rule with uid &quot;%1&quot; not found</source>
        <translation>未找到 uid 为“%1”的告警规则</translation>
    </message>
    <message>
        <source>invalid alert rule: folderUID: %L1</source>
        <translation>告警规则无效：folderUID：%L1</translation>
    </message>
    <message>
        <source>the interval is the group&apos;s, and its %L1</source>
        <translation>间隔属于整个规则组，而其中的%L1</translation>
    </message>
    <message>
        <source>a rule with uid &quot;%1&quot; exists already</source>
        <translation>已存在 uid 为“%1”的规则</translation>
    </message>
    <message>
        <source>%L1 was changed by somebody else: this edit is of version %2, and it has version %3</source>
        <translation>%L1已被他人修改：本次编辑基于版本 %2，而当前为版本 %3</translation>
    </message>
    <message>
        <source>Access denied: %1 of the rules lie where you may not edit</source>
        <translation>无权访问：其中 %1 条规则位于您无权编辑的位置</translation>
    </message>
    <message>
        <source>expected 1 to %1 uids of rules, got %2</source>
        <translation>应有 1 到 %1 个规则 uid，实际为 %2 个</translation>
    </message>
    <message>
        <source>there is no folder &quot;%1&quot;</source>
        <translation>没有文件夹“%1”</translation>
    </message>
    <message>
        <source>Access denied</source>
        <translation>无权访问</translation>
    </message>
    <message>
        <source>invalid alert rule: &quot;%1&quot;: notification_settings.%L2</source>
        <translation>告警规则无效：“%1”：notification_settings.%L2</translation>
    </message>
    <message>
        <source>%1 not named here</source>
        <translation>另有 %1 个未列出</translation>
    </message>
    <message>
        <source>%L1 is used by alert rules (%2): change them first</source>
        <translation>%L1正被告警规则使用（%2）：请先修改这些规则</translation>
    </message>
    <message>
        <source>expected the name of a contact point, got none</source>
        <translation>应为联络点的名称，但未提供</translation>
    </message>
    <message>
        <source>a duration such as 1h30m</source>
        <translation>形如 1h30m 的时长</translation>
    </message>
    <message>
        <source>a time zone such as Europe/Berlin</source>
        <translation>形如 Europe/Berlin 的时区</translation>
    </message>
    <message>
        <source>two texts or two numbers</source>
        <translation>两个文本或两个数字</translation>
    </message>
    <message>
        <source>%L1 and %L2</source>
        <translation>%L1和%L2</translation>
    </message>
    <message>
        <source>a text, a list or a map</source>
        <translation>文本、列表或映射</translation>
    </message>
    <message>
        <source>a position from %1 to below %2</source>
        <translation>不小于 %1 且小于 %2 的位置</translation>
    </message>
    <message>
        <source>a text or a list</source>
        <translation>文本或列表</translation>
    </message>
    <message>
        <source>a map</source>
        <translation>映射</translation>
    </message>
    <message>
        <source>a function</source>
        <translation>函数</translation>
    </message>
    <message>
        <source>expected %L1, got %L2</source>
        <translation>应为 %L1，实际为 %L2</translation>
    </message>
    <message>
        <source>%1 arguments</source>
        <translation>%1 个参数</translation>
    </message>
    <message>
        <source>a number</source>
        <translation>数字</translation>
    </message>
    <message>
        <source>a time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>a list or a map</source>
        <translation>列表或映射</translation>
    </message>
    <message>
        <source>\%1 is no escape: write \\ for a backslash</source>
        <translation>\%1 不是转义序列：反斜杠请写作 \\</translation>
    </message>
    <message>
        <source>expected */}} at the end of the comment</source>
        <translation>注释末尾应为 */}}</translation>
    </message>
    <message>
        <source>{{ is not closed: expected }}</source>
        <translation>{{ 未闭合：应有 }}</translation>
    </message>
    <message>
        <source>a text is not closed: expected %1</source>
        <translation>文本未闭合：应有 %1</translation>
    </message>
    <message>
        <source>expected one character between &apos; and &apos;: texts stand between &quot; and &quot;</source>
        <translation>&apos; 和 &apos; 之间应只有一个字符：文本应写在 &quot; 和 &quot; 之间</translation>
    </message>
    <message>
        <source>no arguments</source>
        <translation>无参数</translation>
    </message>
    <message>
        <source>there is no .%1 in %L2 at this place</source>
        <translation>此处的%L2中没有 .%1</translation>
    </message>
    <message>
        <source>%1 belongs to no if, with, range or define</source>
        <translation>%1 不属于任何 if、with、range 或 define</translation>
    </message>
    <message>
        <source>it is nested more than %1 deep</source>
        <translation>嵌套超过 %1 层</translation>
    </message>
    <message>
        <source>%1 is not closed: expected {{ end }}</source>
        <translation>%1 未闭合：应有 {{ end }}</translation>
    </message>
    <message>
        <source>the name of a template in quotes</source>
        <translation>带引号的模板名称</translation>
    </message>
    <message>
        <source>%1 stands outside a range</source>
        <translation>%1 位于 range 之外</translation>
    </message>
    <message>
        <source>there is no variable %1</source>
        <translation>没有变量 %1</translation>
    </message>
    <message>
        <source>there are more than %1 variables</source>
        <translation>变量超过 %1 个</translation>
    </message>
    <message>
        <source>expected a function after |</source>
        <translation>| 之后应为函数</translation>
    </message>
    <message>
        <source>a value</source>
        <translation>一个值</translation>
    </message>
    <message>
        <source>there is no function &quot;%1&quot;</source>
        <translation>没有函数“%1”</translation>
    </message>
    <message>
        <source>expected at most 1 MiB, got %1 bytes</source>
        <translation>最多 1 MiB，实际为 %1 字节</translation>
    </message>
    <message>
        <source>a regular expression</source>
        <translation>正则表达式</translation>
    </message>
    <message>
        <source>a text of at most 64 KiB</source>
        <translation>不超过 64 KiB 的文本</translation>
    </message>
    <message>
        <source>%1 bytes</source>
        <translation>%1 字节</translation>
    </message>
    <message>
        <source>it makes a text of more than 4 MiB</source>
        <translation>生成的文本超过 4 MiB</translation>
    </message>
    <message>
        <source>expected at least %1 arguments, got %2</source>
        <translation>应至少有 %1 个参数，实际为 %2 个</translation>
    </message>
    <message>
        <source>expected %1 arguments, got %2</source>
        <translation>应有 %1 个参数，实际为 %2 个</translation>
    </message>
    <message>
        <source>it takes more than %1 steps</source>
        <translation>执行超过 %1 步</translation>
    </message>
    <message>
        <source>it takes too long</source>
        <translation>耗时过长</translation>
    </message>
    <message>
        <source>templates call each other more than %1 deep</source>
        <translation>模板相互调用超过 %1 层</translation>
    </message>
    <message>
        <source>there is no template &quot;%1&quot;</source>
        <translation>没有模板“%1”</translation>
    </message>
    <message>
        <source>expected a list, a map or a whole number, got %L1</source>
        <translation>应为列表、映射或整数，实际为%L1</translation>
    </message>
    <message>
        <source>%1 makes a value of more than 4 MiB or 32 levels</source>
        <translation>%1 生成的值超过 4 MiB 或 32 层</translation>
    </message>
    <message>
        <source>%1line %2: %L3</source>
        <translation>%1第 %2 行：%L3</translation>
    </message>
    <message>
        <source>%1, line %2: %L3</source>
        <translation>%1，第 %2 行：%L3</translation>
    </message>
    <message>
        <source>a list</source>
        <translation>列表</translation>
    </message>
    <message>
        <source>a record</source>
        <translation>记录</translation>
    </message>
    <message>
        <source>no value</source>
        <translation>空值</translation>
    </message>
    <message>
        <source>a truth value</source>
        <translation>布尔值</translation>
    </message>
    <message>
        <source>a whole number</source>
        <translation>整数</translation>
    </message>
    <message>
        <source>a text</source>
        <translation>文本</translation>
    </message>
    <message>
        <source>a duration</source>
        <translation>时长</translation>
    </message>
    <message>
        <source>somebody else has begun a trial meanwhile</source>
        <translation>期间已有他人开始了试运行</translation>
    </message>
    <message>
        <source>there is no trial</source>
        <translation>当前没有试运行</translation>
    </message>
    <message>
        <source>somebody else has changed the trial meanwhile</source>
        <translation>期间已有他人修改了试运行</translation>
    </message>
    <message>
        <source>no trial has this address</source>
        <translation>没有试运行使用此地址</translation>
    </message>
    <message>
        <source>Failed to save Graphite annotation</source>
        <translation>无法保存 Graphite 标注</translation>
    </message>
    <message>
        <source>an id, or panelId with dashboardUID or dashboardId</source>
        <translation>id，或者 panelId 加 dashboardUID 或 dashboardId</translation>
    </message>
    <message>
        <source>Failed to save annotation</source>
        <translation>无法保存标注</translation>
    </message>
    <message>
        <source>expected text, got none</source>
        <translation>应为文本，但未提供</translation>
    </message>
    <message>
        <source>expected milliseconds since 1970, got %1</source>
        <translation>应为自 1970 年起的毫秒数，实际为 %1</translation>
    </message>
    <message>
        <source>expected at most %1 characters in each, got %2</source>
        <translation>每项最多 %1 个字符，实际为 %2 个</translation>
    </message>
    <message>
        <source>Invalid dashboard UID in annotation request</source>
        <translation>标注请求中的仪表板 UID 无效</translation>
    </message>
    <message>
        <source>dashboardId %1: no such dashboard</source>
        <translation>dashboardId %1：没有这个仪表板</translation>
    </message>
    <message>
        <source>dashboardUID &quot;%1&quot;: no such dashboard</source>
        <translation>dashboardUID“%1”：没有这个仪表板</translation>
    </message>
    <message>
        <source>Access denied to this dashboard</source>
        <translation>无权访问此仪表板</translation>
    </message>
    <message>
        <source>Annotation not found</source>
        <translation>未找到标注</translation>
    </message>
    <message>
        <source>expected a whole number from 0, got &quot;%1&quot;</source>
        <translation>应为不小于 0 的整数，实际为“%1”</translation>
    </message>
    <message>
        <source>expected ok, failed or unknown, got &quot;%1&quot;</source>
        <translation>应为 ok、failed 或 unknown，实际为“%1”</translation>
    </message>
    <message>
        <source>expected csv or json, got &quot;%1&quot;</source>
        <translation>应为 csv 或 json，实际为“%1”</translation>
    </message>
    <message>
        <source>This session is read-only: open writing with a reason first</source>
        <translation>此会话为只读：请先填写理由以开启写入</translation>
    </message>
    <message>
        <source>only a session has a window for writing: expected its cookie or token, got a password</source>
        <translation>只有会话才有写入时段：应提供其 Cookie 或令牌，实际为密码</translation>
    </message>
    <message>
        <source>expected 1 to %L1 characters, got %2</source>
        <translation>应为 1 到 %L1 个字符，实际为 %2 个</translation>
    </message>
    <message>
        <source>the organisation has no content number yet</source>
        <translation>该组织还没有内容编号</translation>
    </message>
    <message>
        <source>uid too long, max 40 characters</source>
        <translation>uid 过长，最多 40 个字符</translation>
    </message>
    <message>
        <source>uid contains illegal characters</source>
        <translation>uid 含有非法字符</translation>
    </message>
    <message>
        <source>query or external</source>
        <translation>query 或 external</translation>
    </message>
    <message>
        <source>Correlation not found</source>
        <translation>未找到关联</translation>
    </message>
    <message>
        <source>Data source is read only</source>
        <translation>数据源为只读</translation>
    </message>
    <message>
        <source>label has %1 characters: at most %2 are accepted</source>
        <translation>label 有 %1 个字符：最多允许 %2 个</translation>
    </message>
    <message>
        <source>Source data source not found</source>
        <translation>未找到源数据源</translation>
    </message>
    <message>
        <source>At least one of label, description or config is required</source>
        <translation>label、description 和 config 至少需要一项</translation>
    </message>
    <message>
        <source>expected classic, upgraded, v2 or stored, got &quot;%1&quot;</source>
        <translation>应为 classic、upgraded、v2 或 stored，实际为“%1”</translation>
    </message>
    <message>
        <source>Dashboard not found</source>
        <translation>未找到仪表板</translation>
    </message>
    <message>
        <source>Dashboard title cannot be empty</source>
        <translation>仪表板标题不能为空</translation>
    </message>
    <message>
        <source>Dashboard name cannot be the same as folder</source>
        <translation>仪表板不能与文件夹同名</translation>
    </message>
    <message>
        <source>A dashboard with the same name in the folder already exists</source>
        <translation>该文件夹中已存在同名的仪表板</translation>
    </message>
    <message>
        <source>The dashboard has been changed by someone else</source>
        <translation>仪表板已被他人修改</translation>
    </message>
    <message>
        <source>the input &quot;%1&quot; has no value: expected one in inputs</source>
        <translation>输入项“%1”没有值：应在 inputs 中提供</translation>
    </message>
    <message>
        <source>Failed to save dashboard: %L1</source>
        <translation>无法保存仪表板：%L1</translation>
    </message>
    <message>
        <source>expected an object</source>
        <translation>应为对象</translation>
    </message>
    <message>
        <source>dashboard title has %1 characters: at most %2 are accepted</source>
        <translation>仪表板标题有 %1 个字符：最多允许 %2 个</translation>
    </message>
    <message>
        <source>A dashboard with the same uid already exists</source>
        <translation>已存在 uid 相同的仪表板</translation>
    </message>
    <message>
        <source>Folder not found</source>
        <translation>未找到文件夹</translation>
    </message>
    <message>
        <source>Access denied to save dashboard</source>
        <translation>无权保存仪表板</translation>
    </message>
    <message>
        <source>Cannot save provisioned dashboard</source>
        <translation>无法保存已预配的仪表板</translation>
    </message>
    <message>
        <source>Initial save</source>
        <translation>首次保存</translation>
    </message>
    <message>
        <source>Dashboard must be set</source>
        <translation>必须提供仪表板</translation>
    </message>
    <message>
        <source>dashboard has %1 bytes of text: at most 1 MiB is read for viewers</source>
        <translation>仪表板文本有 %1 字节：对查看者最多读取 1 MiB</translation>
    </message>
    <message>
        <source>provisioned dashboard cannot be deleted</source>
        <translation>无法删除已预配的仪表板</translation>
    </message>
    <message>
        <source>Dashboard version not found</source>
        <translation>未找到仪表板版本</translation>
    </message>
    <message>
        <source>Restored from version %1</source>
        <translation>从版本 %1 还原</translation>
    </message>
    <message>
        <source>the YAML has %1 bytes: at most 8 MiB are accepted, or 16 MiB of JSON</source>
        <translation>YAML 有 %1 字节：最多允许 8 MiB，JSON 则为 16 MiB</translation>
    </message>
    <message>
        <source>the YAML has %1 dashboards: expected one</source>
        <translation>YAML 中有 %1 个仪表板：应只有一个</translation>
    </message>
    <message>
        <source>a JSON object or a YAML mapping</source>
        <translation>JSON 对象或 YAML 映射</translation>
    </message>
    <message>
        <source>Datasource has already been updated by someone else. Please reload and try again</source>
        <translation>数据源已被他人更新。请重新加载后再试</translation>
    </message>
    <message>
        <source>data source with the same name already exists</source>
        <translation>已存在同名的数据源</translation>
    </message>
    <message>
        <source>data source with the same uid already exists</source>
        <translation>已存在 uid 相同的数据源</translation>
    </message>
    <message>
        <source>Validation error, invalid URL</source>
        <translation>URL 无效</translation>
    </message>
    <message>
        <source>expected an address such as http://prometheus:9090, got &quot;%1&quot;</source>
        <translation>应为形如 http://prometheus:9090 的地址，实际为“%1”</translation>
    </message>
    <message>
        <source>expected names of 1 to %1 characters</source>
        <translation>名称应为 1 到 %1 个字符</translation>
    </message>
    <message>
        <source>Cannot update read-only data source</source>
        <translation>无法更新只读数据源</translation>
    </message>
    <message>
        <source>Cannot delete read-only data source</source>
        <translation>无法删除只读数据源</translation>
    </message>
    <message>
        <source>folder not found</source>
        <translation>未找到文件夹</translation>
    </message>
    <message>
        <source>the folder has been changed by someone else</source>
        <translation>文件夹已被他人修改</translation>
    </message>
    <message>
        <source>a folder or dashboard in the general folder with the same name already exists</source>
        <translation>该位置已存在同名的文件夹或仪表板</translation>
    </message>
    <message>
        <source>a folder/dashboard with the same uid already exists</source>
        <translation>已存在 uid 相同的文件夹或仪表板</translation>
    </message>
    <message>
        <source>folder title cannot be empty</source>
        <translation>文件夹标题不能为空</translation>
    </message>
    <message>
        <source>folder title has %1 characters: at most %2 are accepted</source>
        <translation>文件夹标题有 %1 个字符：最多允许 %2 个</translation>
    </message>
    <message>
        <source>the uid &quot;general&quot; names the root: expected another</source>
        <translation>uid“general”表示根目录：请使用其他 uid</translation>
    </message>
    <message>
        <source>folders may lie in each other %1 levels deep, this would make %2</source>
        <translation>文件夹最多可嵌套 %1 层，此操作将达到 %2 层</translation>
    </message>
    <message>
        <source>Plugin not found, no installed plugin with that id</source>
        <translation>未找到插件，没有安装该 id 的插件</translation>
    </message>
    <message>
        <source>Viewer, Editor, Admin or None</source>
        <translation>Viewer、Editor、Admin 或 None</translation>
    </message>
    <message>
        <source>SMTP not configured, check [smtp] in the configuration, or pass the link on yourself</source>
        <translation>未配置 SMTP，请检查配置中的 [smtp]，或自行转交链接</translation>
    </message>
    <message>
        <source>The invitation is made, but not sent: %L1</source>
        <translation>邀请已创建，但未发送：%L1</translation>
    </message>
    <message>
        <source>Password is missing or too short</source>
        <translation>密码缺失或太短</translation>
    </message>
    <message>
        <source>Invite not found</source>
        <translation>未找到邀请</translation>
    </message>
    <message>
        <source>expected a user, or an e-mail address of at most %1 characters</source>
        <translation>应为某个用户，或不超过 %1 个字符的邮箱地址</translation>
    </message>
    <message>
        <source>name must have at most %1 characters</source>
        <translation>名称最多 %1 个字符</translation>
    </message>
    <message>
        <source>1 for a panel or 2 for a variable</source>
        <translation>1（面板）或 2（变量）</translation>
    </message>
    <message>
        <source>library element could not be found</source>
        <translation>未找到库元素</translation>
    </message>
    <message>
        <source>library element with that name or UID already exists</source>
        <translation>已存在名称或 UID 相同的库元素</translation>
    </message>
    <message>
        <source>at most %1 characters</source>
        <translation>最多 %1 个字符</translation>
    </message>
    <message>
        <source>folderUid &quot;%1&quot;</source>
        <translation>folderUid“%1”</translation>
    </message>
    <message>
        <source>failed to get folder</source>
        <translation>无法获取文件夹</translation>
    </message>
    <message>
        <source>no such folder</source>
        <translation>没有这个文件夹</translation>
    </message>
    <message>
        <source>the library element has been changed by someone else</source>
        <translation>库元素已被他人修改</translation>
    </message>
    <message>
        <source>the library element has connections</source>
        <translation>库元素正在被使用</translation>
    </message>
    <message>
        <source>dashboards that show it: %1</source>
        <translation>显示它的仪表板：%1</translation>
    </message>
    <message>
        <source>Folder could not be deleted because it contains library elements in use</source>
        <translation>文件夹包含正在使用的库元素，因此无法删除</translation>
    </message>
    <message>
        <source>dashboards show &quot;%1&quot;</source>
        <translation>有仪表板显示“%1”</translation>
    </message>
    <message>
        <source>&quot;%1&quot; cannot be read: %2</source>
        <translation>无法读取“%1”：%2</translation>
    </message>
    <message>
        <source>The licence of [enterprise] %1 is not used: %L2</source>
        <translation>未使用 [enterprise] %1 中的许可证：%L2</translation>
    </message>
    <message>
        <source>That is no request file: expected what the console saves, or GET /api/licensing/request.</source>
        <translation>这不是申请文件：应为控制台保存的文件，或 GET /api/licensing/request 的结果。</translation>
    </message>
    <message>
        <source>&quot;for&quot; of the request is &quot;%1&quot;: expected an address such as https://metrics.example.org/</source>
        <translation>申请中的“for”为“%1”：应为形如 https://metrics.example.org/ 的地址</translation>
    </message>
    <message>
        <source>The request was changed, or the licence that it names was not signed by this key.</source>
        <translation>申请已被改动，或其中所指的许可证不是用此密钥签名的。</translation>
    </message>
    <message>
        <source>The history of active users needs a valid licence.</source>
        <translation>活跃用户历史需要有效的许可证。</translation>
    </message>
    <message>
        <source>instance is &quot;%1&quot;: expected the address of this installation, %2</source>
        <translation>instance 为“%1”：应为此安装的地址 %2</translation>
    </message>
    <message>
        <source>No licence is installed</source>
        <translation>未安装许可证</translation>
    </message>
    <message>
        <source>That is no licence for this product.</source>
        <translation>这不是本产品的许可证。</translation>
    </message>
    <message>
        <source>The licence lacks what this release needs: an id, an address, or one of its times.</source>
        <translation>许可证缺少此版本所需的内容：id、地址或某个时间。</translation>
    </message>
    <message>
        <source>The licence cannot be read: it was changed, or is not complete.</source>
        <translation>无法读取许可证：它已被改动或不完整。</translation>
    </message>
    <message>
        <source>%1 is no public key: expected 43 characters as &quot;metrics-dashboard-licence make-key&quot; prints them</source>
        <translation>%1 不是公钥：应为“metrics-dashboard-licence make-key”输出的 43 个字符</translation>
    </message>
    <message>
        <source>invalid channel ID</source>
        <translation>频道 ID 无效</translation>
    </message>
    <message>
        <source>the server is too busy</source>
        <translation>服务器太忙</translation>
    </message>
    <message>
        <source>already subscribed</source>
        <translation>已订阅</translation>
    </message>
    <message>
        <source>too many subscriptions</source>
        <translation>订阅过多</translation>
    </message>
    <message>
        <source>permission denied</source>
        <translation>没有权限</translation>
    </message>
    <message>
        <source>member of the channel&apos;s organisation</source>
        <translation>频道所属组织的成员</translation>
    </message>
    <message>
        <source>expected a dashboard&apos;s channel</source>
        <translation>应为仪表板的频道</translation>
    </message>
    <message>
        <source>the dashboard was made anew</source>
        <translation>仪表板已被重新创建</translation>
    </message>
    <message>
        <source>the session has ended</source>
        <translation>会话已结束</translation>
    </message>
    <message>
        <source>the role has changed</source>
        <translation>角色已更改</translation>
    </message>
    <message>
        <source>Live messages are off: [live] max_connections is 0</source>
        <translation>实时消息已关闭：[live] max_connections 为 0</translation>
    </message>
    <message>
        <source>gf_live_frame_format is &quot;%1&quot;: expected labels_column or wide</source>
        <translation>gf_live_frame_format 为“%1”：应为 labels_column 或 wide</translation>
    </message>
    <message>
        <source>Info is not supported for this channel</source>
        <translation>此频道不支持查看信息</translation>
    </message>
    <message>
        <source>expected a channel grafana/dashboard/uid/…, grafana/broadcast/… or stream/…</source>
        <translation>应为频道 grafana/dashboard/uid/…、grafana/broadcast/… 或 stream/…</translation>
    </message>
    <message>
        <source>bad request</source>
        <translation>请求无效</translation>
    </message>
    <message>
        <source>administrator of the organisation</source>
        <translation>组织的管理员</translation>
    </message>
    <message>
        <source>the connection to the old database was lost</source>
        <translation>与旧数据库的连接已断开</translation>
    </message>
    <message>
        <source>the move was cancelled</source>
        <translation>迁移已取消</translation>
    </message>
    <message>
        <source>triggers in the old database</source>
        <translation>旧数据库中的触发器</translation>
    </message>
    <message>
        <source>for 10 minutes rows were written faster than the new database took them; move when it is quieter</source>
        <translation>连续 10 分钟写入速度都超过新数据库的接收速度；请在负载较低时迁移</translation>
    </message>
    <message>
        <source>the node that copied was stopped</source>
        <translation>执行复制的节点已停止</translation>
    </message>
    <message>
        <source>%1 is moving the database to %2; wait for the end, or a minute if that was interrupted</source>
        <translation>%1 正在将数据库迁移到 %2；请等待其结束，如已中断则等待一分钟</translation>
    </message>
    <message>
        <source>the move to %1 has to end first: start a node</source>
        <translation>必须先结束到 %1 的迁移：请启动一个节点</translation>
    </message>
    <message>
        <source>the database is of another release than this program; upgrade all nodes first</source>
        <translation>数据库与此程序的版本不同；请先升级所有节点</translation>
    </message>
    <message>
        <source>[security] secret_key is not the cluster&apos;s; expected the settings of a node</source>
        <translation>[security] secret_key 不是该集群的密钥；应使用某个节点的设置</translation>
    </message>
    <message>
        <source>the clocks of the two databases differ by %1 s; expected at most 5, since sessions and alerts are timed by them</source>
        <translation>两个数据库的时钟相差 %1 秒；最多允许 5 秒，因为会话和告警都依据它们计时</translation>
    </message>
    <message>
        <source>url is empty, expected postgres://… or mysql://…</source>
        <translation>url 为空，应为 postgres://… 或 mysql://…</translation>
    </message>
    <message>
        <source>url has no known scheme, expected postgres://… or mysql://…</source>
        <translation>url 的协议无法识别，应为 postgres://… 或 mysql://…</translation>
    </message>
    <message>
        <source>url names an SQLite file, expected postgres://… or mysql://…</source>
        <translation>url 指向 SQLite 文件，应为 postgres://… 或 mysql://…</translation>
    </message>
    <message>
        <source>somebody else has just begun a move</source>
        <translation>刚刚已有他人开始迁移</translation>
    </message>
    <message>
        <source>the database %1 was left for %2, under another secret key than this node has; set [database] url to the new one</source>
        <translation>数据库 %1 已迁往 %2，且所用密钥与此节点的不同；请将 [database] url 设为新数据库</translation>
    </message>
    <message>
        <source>[database] move_by_api is false; run metrics-dashboard-server move on a node&apos;s machine</source>
        <translation>[database] move_by_api 为 false；请在节点所在的机器上运行 metrics-dashboard-server move</translation>
    </message>
    <message>
        <source>No move is under way</source>
        <translation>当前没有进行中的迁移</translation>
    </message>
    <message>
        <source>%1 cancelled it</source>
        <translation>%1 取消了迁移</translation>
    </message>
    <message>
        <source>The move has just ended</source>
        <translation>迁移刚刚结束</translation>
    </message>
    <message>
        <source>another move has just begun to fill the new database</source>
        <translation>另一个迁移刚刚开始向新数据库写入</translation>
    </message>
    <message>
        <source>the new database holds data already; expected an empty one</source>
        <translation>新数据库中已有数据；应为空数据库</translation>
    </message>
    <message>
        <source>the new database</source>
        <translation>新数据库</translation>
    </message>
    <message>
        <source>table %1 has no primary key, which a move needs</source>
        <translation>表 %1 没有迁移所需的主键</translation>
    </message>
    <message>
        <source>only one of the two databases has the column %1; expected the schema of this release, unchanged</source>
        <translation>两个数据库中只有一个含有列 %1；应为此版本未经改动的表结构</translation>
    </message>
    <message>
        <source>table %1 differs in the new database: %2 rows with the checksum %3, expected %4 with %5</source>
        <translation>表 %1 在新数据库中不一致：有 %2 行，校验和为 %3，应为 %4 行，校验和为 %5</translation>
    </message>
    <message>
        <source>table %1 of the new database</source>
        <translation>新数据库的表 %1</translation>
    </message>
    <message>
        <source>another move has taken the new database</source>
        <translation>另一个迁移已占用新数据库</translation>
    </message>
    <message>
        <source>level is &quot;%1&quot;, expected debug, info, warn or error</source>
        <translation>level 为“%1”，应为 debug、info、warn 或 error</translation>
    </message>
    <message>
        <source>query is &quot;%1&quot;, expected the id of one that still runs on this node</source>
        <translation>query 为“%1”，应为仍在此节点上运行的查询的 id</translation>
    </message>
    <message>
        <source>step is &quot;%1&quot;, expected a duration of at least 1s that makes at most %2 points</source>
        <translation>step 为“%1”，应为至少 1s 且产生的点数不超过 %2 的时长</translation>
    </message>
    <message>
        <source>names has %1 names, expected 1 to %2 of metrics such as md_up, separated by commas</source>
        <translation>names 有 %1 个名称，应为 1 到 %2 个以逗号分隔的指标，例如 md_up</translation>
    </message>
    <message>
        <source>names has &quot;%1&quot;, expected key figures of nodes such as md_up</source>
        <translation>names 含有“%1”，应为节点的关键指标，例如 md_up</translation>
    </message>
    <message>
        <source>The node will drain.</source>
        <translation>节点即将排空。</translation>
    </message>
    <message>
        <source>The node will serve again.</source>
        <translation>节点即将恢复服务。</translation>
    </message>
    <message>
        <source>The job will run.</source>
        <translation>任务即将运行。</translation>
    </message>
    <message>
        <source>Node &quot;%1&quot; not found</source>
        <translation>未找到节点“%1”</translation>
    </message>
    <message>
        <source>%1 is %2; expected a node that is ready or draining</source>
        <translation>%1 的状态为 %2；应为已就绪或正在排空的节点</translation>
    </message>
    <message>
        <source>Job &quot;%1&quot; not found</source>
        <translation>未找到任务“%1”</translation>
    </message>
    <message>
        <source>Job &quot;%1&quot; is running on %2</source>
        <translation>任务“%1”正在 %2 上运行</translation>
    </message>
    <message>
        <source>%1 is &quot;%2&quot;, expected a number from %3 to %4</source>
        <translation>%1 为“%2”，应为 %3 到 %4 之间的数字</translation>
    </message>
    <message>
        <source>The node did not answer: it is busy, cut off, or of an older release.</source>
        <translation>节点没有响应：它正忙、已断开或版本较旧。</translation>
    </message>
    <message>
        <source>server administrator</source>
        <translation>服务器管理员</translation>
    </message>
    <message>
        <source>name must have 1 to %1 characters</source>
        <translation>名称必须为 1 到 %1 个字符</translation>
    </message>
    <message>
        <source>Organization not found</source>
        <translation>未找到组织</translation>
    </message>
    <message>
        <source>%1 must have at most %2 characters</source>
        <translation>%1 最多 %2 个字符</translation>
    </message>
    <message>
        <source>Can not delete org for current user</source>
        <translation>无法删除您当前所在的组织</translation>
    </message>
    <message>
        <source>Failed to delete organization. ID not found</source>
        <translation>无法删除组织：未找到该 ID</translation>
    </message>
    <message>
        <source>dashboard is missing: expected the JSON of a dashboard</source>
        <translation>缺少 dashboard：应为仪表板的 JSON</translation>
    </message>
    <message>
        <source>&quot;%1&quot; for &quot;%2&quot; of type &quot;%3&quot;: expected a data source of that type for one that the dashboard lacks</source>
        <translation>用“%1”代替类型为“%3”的“%2”：应以同类型的数据源代替仪表板所缺的数据源</translation>
    </message>
    <message>
        <source>Variable not found</source>
        <translation>未找到变量</translation>
    </message>
    <message>
        <source>today so far</source>
        <translation>今天至今</translation>
    </message>
    <message>
        <source>this week so far</source>
        <translation>本周至今</translation>
    </message>
    <message>
        <source>this month so far</source>
        <translation>本月至今</translation>
    </message>
    <message>
        <source>this year so far</source>
        <translation>今年至今</translation>
    </message>
    <message>
        <source>shifted by %1</source>
        <translation>偏移 %1</translation>
    </message>
    <message>
        <source>%L1, shifted by %2</source>
        <translation>%L1，偏移 %2</translation>
    </message>
    <message>
        <source>This node is shutting down: send the request again.</source>
        <translation>此节点正在关闭：请重新发送请求。</translation>
    </message>
    <message>
        <source>%1 is %2: expected %L3</source>
        <translation>%1 为 %2：应为 %L3</translation>
    </message>
    <message>
        <source>the id of a panel</source>
        <translation>面板的 id</translation>
    </message>
    <message>
        <source>panels has %1 entries: at most %2 are accepted</source>
        <translation>panels 有 %1 项：最多允许 %2 项</translation>
    </message>
    <message>
        <source>an object</source>
        <translation>对象</translation>
    </message>
    <message>
        <source>milliseconds since 1970, before the year 2200</source>
        <translation>自 1970 年起的毫秒数，且早于 2200 年</translation>
    </message>
    <message>
        <source>timezone is %1: expected a name like Europe/Berlin</source>
        <translation>timezone 为 %1：应为形如 Europe/Berlin 的名称</translation>
    </message>
    <message>
        <source>New password is too short</source>
        <translation>新密码太短</translation>
    </message>
    <message>
        <source>Invalid or expired reset password code</source>
        <translation>重置密码的验证码无效或已过期</translation>
    </message>
    <message>
        <source>SMTP not configured, check [smtp] in the configuration</source>
        <translation>未配置 SMTP，请检查配置中的 [smtp]</translation>
    </message>
    <message>
        <source>Too many e-mails were asked for, try again in some minutes</source>
        <translation>请求的邮件过多，请几分钟后再试</translation>
    </message>
    <message>
        <source>id is invalid</source>
        <translation>id 无效</translation>
    </message>
    <message>
        <source>a permission needs exactly one of userId, teamId and role</source>
        <translation>权限必须恰好指定 userId、teamId 和 role 中的一项</translation>
    </message>
    <message>
        <source>the role Admin always has the permission Admin</source>
        <translation>管理员角色始终拥有管理权限</translation>
    </message>
    <message>
        <source>user %1 is no member of this organization</source>
        <translation>用户 %1 不是此组织的成员</translation>
    </message>
    <message>
        <source>team %1 does not exist</source>
        <translation>团队 %1 不存在</translation>
    </message>
    <message>
        <source>permission already exists</source>
        <translation>该权限已存在</translation>
    </message>
    <message>
        <source>expected a duration from 1s on, such as 5m, got &quot;%1&quot;</source>
        <translation>应为不小于 1s 的时长（如 5m），实际为“%1”</translation>
    </message>
    <message>
        <source>The playlist has been changed by someone else</source>
        <translation>播放列表已被他人修改</translation>
    </message>
    <message>
        <source>Playlist not found</source>
        <translation>未找到播放列表</translation>
    </message>
    <message>
        <source>A playlist with the uid %1 already exists</source>
        <translation>已存在 uid 为 %1 的播放列表</translation>
    </message>
    <message>
        <source>Invalid theme</source>
        <translation>主题无效</translation>
    </message>
    <message>
        <source>Invalid timezone &quot;%1&quot;: expected utc, browser or a name such as Europe/Berlin</source>
        <translation>时区“%1”无效：应为 utc、browser 或形如 Europe/Berlin 的名称</translation>
    </message>
    <message>
        <source>expected the key %1, got only %2</source>
        <translation>应有键 %1，实际只有 %2</translation>
    </message>
    <message>
        <source>a file is left out: %L1</source>
        <translation>已略过一个文件：%L1</translation>
    </message>
    <message>
        <source>Another node is applying the provisioning files</source>
        <translation>另一个节点正在应用预配文件</translation>
    </message>
    <message>
        <source>Most nodes have other provisioning files than this one</source>
        <translation>多数节点的预配文件与此节点的不同</translation>
    </message>
    <message>
        <source>%1 is not made the default data source: %2 is it already</source>
        <translation>未将 %1 设为默认数据源：%2 已是默认数据源</translation>
    </message>
    <message>
        <source>there is no organisation %1</source>
        <translation>没有组织 %1</translation>
    </message>
    <message>
        <source>another provider is called so too, expected one of its own</source>
        <translation>另一个提供程序也使用此名称，应使用不同的名称</translation>
    </message>
    <message>
        <source>dashboard provider %1</source>
        <translation>仪表板提供程序 %1</translation>
    </message>
    <message>
        <source>there is no folder %1</source>
        <translation>没有文件夹 %1</translation>
    </message>
    <message>
        <source>its path has %1 characters: at most %2 are accepted</source>
        <translation>其路径有 %1 个字符：最多允许 %2 个</translation>
    </message>
    <message>
        <source>it cannot be read or is larger than 16 MiB</source>
        <translation>文件无法读取或大于 16 MiB</translation>
    </message>
    <message>
        <source>%1 has the same title, and neither has a uid: expected one of its own</source>
        <translation>%1 的标题与之相同，且两者都没有 uid：应各不相同</translation>
    </message>
    <message>
        <source>%1 has the same uid: expected one of its own</source>
        <translation>%1 的 uid 与之相同：应各不相同</translation>
    </message>
    <message>
        <source>Provisioned from a file</source>
        <translation>从文件预配</translation>
    </message>
    <message>
        <source>share is &quot;%1&quot;: expected public</source>
        <translation>share 为“%1”：应为 public</translation>
    </message>
    <message>
        <source>Public dashboard not found</source>
        <translation>未找到公开仪表板</translation>
    </message>
    <message>
        <source>Invalid access token: expected 32 hexadecimal digits</source>
        <translation>访问令牌无效：应为 32 位十六进制数字</translation>
    </message>
    <message>
        <source>Public dashboard paused</source>
        <translation>公开仪表板已暂停</translation>
    </message>
    <message>
        <source>Public dashboards are switched off by [public_dashboards] enabled</source>
        <translation>公开仪表板已通过 [public_dashboards] enabled 关闭</translation>
    </message>
    <message>
        <source>Dashboard is already public</source>
        <translation>该仪表板已公开</translation>
    </message>
    <message>
        <source>Another public dashboard has this uid or accessToken</source>
        <translation>另一个公开仪表板已使用此 uid 或 accessToken</translation>
    </message>
    <message>
        <source>Invalid panel id</source>
        <translation>面板 id 无效</translation>
    </message>
    <message>
        <source>a number from 0</source>
        <translation>不小于 0 的数字</translation>
    </message>
    <message>
        <source>Public dashboard panel not found</source>
        <translation>未找到公开仪表板的面板</translation>
    </message>
    <message>
        <source>The answer is larger than the 64 MiB that are accepted</source>
        <translation>响应超过了允许的 64 MiB</translation>
    </message>
    <message>
        <source>The answer is larger than 64 MiB, so only its beginning is shown: choose a shorter time range or fewer series.</source>
        <translation>响应超过 64 MiB，因此只显示开头部分：请选择更短的时间范围或更少的序列。</translation>
    </message>
    <message>
        <source>The answer has more than the %1 series that are accepted</source>
        <translation>响应中的序列超过了允许的 %1 个</translation>
    </message>
    <message>
        <source>unknown query type &quot;%1&quot;: expected randomWalk or snapshot</source>
        <translation>未知的查询类型“%1”：应为 randomWalk 或 snapshot</translation>
    </message>
    <message>
        <source>The built-in data source has no values for variables</source>
        <translation>内置数据源不提供变量的值</translation>
    </message>
    <message>
        <source>Data source &quot;%1&quot; has no URL: expected one like http://localhost:9090</source>
        <translation>数据源“%1”没有 URL：应形如 http://localhost:9090</translation>
    </message>
    <message>
        <source>Data source &quot;%1&quot;</source>
        <translation>数据源“%1”</translation>
    </message>
    <message>
        <source>%1 refused our credentials (HTTP status %2)</source>
        <translation>%1 拒绝了我们的凭据（HTTP 状态 %2）</translation>
    </message>
    <message>
        <source>%1 failed with HTTP status %2: its log may say why</source>
        <translation>%1 失败，HTTP 状态为 %2：其日志中可能有原因</translation>
    </message>
    <message>
        <source>Unable to find datasource</source>
        <translation>找不到数据源</translation>
    </message>
    <message>
        <source>expected a data source of type prometheus or loki, got one of type %1</source>
        <translation>应为类型为 prometheus 或 loki 的数据源，实际类型为 %1</translation>
    </message>
    <message>
        <source>non allow-listed %1s not allowed on proxied %2 datasource</source>
        <translation>不在允许列表中的 %1 请求不能代理到 %2 数据源</translation>
    </message>
    <message>
        <source>expected one without . and .. parts</source>
        <translation>应为不含 . 和 .. 的路径</translation>
    </message>
    <message>
        <source>Calls that change a data source need the role Editor</source>
        <translation>会修改数据源的调用需要编辑者角色</translation>
    </message>
    <message>
        <source>Query does not contain a valid data source identifier</source>
        <translation>查询中没有有效的数据源标识</translation>
    </message>
    <message>
        <source>No queries found</source>
        <translation>未找到查询</translation>
    </message>
    <message>
        <source>%1 queries: at most %2 are accepted</source>
        <translation>%1 个查询：最多允许 %2 个</translation>
    </message>
    <message>
        <source>Data sources of type &quot;%1&quot; cannot be queried by this server</source>
        <translation>此服务器无法查询类型为“%1”的数据源</translation>
    </message>
    <message>
        <source>%1 queries in one request: at most %2 are accepted</source>
        <translation>一个请求中有 %1 个查询：最多允许 %2 个</translation>
    </message>
    <message>
        <source>An administrator cancelled the query</source>
        <translation>管理员取消了该查询</translation>
    </message>
    <message>
        <source>Only the first 1,000 columns and 2,000,000 cells are shown.</source>
        <translation>仅显示前 1,000 列和 2,000,000 个单元格。</translation>
    </message>
    <message>
        <source>%1 would make more buckets than its search.max_buckets: choose a longer interval or fewer terms</source>
        <translation>%1 生成的桶数将超过其 search.max_buckets：请选择更长的间隔或更少的词项</translation>
    </message>
    <message>
        <source>The answer is partial: some shards did not answer.</source>
        <translation>响应不完整：部分分片没有响应。</translation>
    </message>
    <message>
        <source>The answer is partial: %L1</source>
        <translation>响应不完整：%L1</translation>
    </message>
    <message>
        <source>%1 answers, but has no index %2</source>
        <translation>%1 有响应，但没有索引 %2</translation>
    </message>
    <message>
        <source>%1 data source is healthy.</source>
        <translation>%1 数据源工作正常。</translation>
    </message>
    <message>
        <source>The variable&apos;s query: expected {&quot;find&quot;: &quot;terms&quot;, &quot;field&quot;: &quot;…&quot;} or {&quot;find&quot;: &quot;fields&quot;}</source>
        <translation>变量的查询：应为 {&quot;find&quot;: &quot;terms&quot;, &quot;field&quot;: &quot;…&quot;} 或 {&quot;find&quot;: &quot;fields&quot;}</translation>
    </message>
    <message>
        <source>Only the first 2,000,000 points or 100,000 series are shown.</source>
        <translation>仅显示前 2,000,000 个点或 100,000 个序列。</translation>
    </message>
    <message>
        <source>Query %1: PPL, ES|QL, raw DSL and traces are not supported: expected a Lucene query</source>
        <translation>查询 %1：不支持 PPL、ES|QL、原始 DSL 和链路追踪：应为 Lucene 查询</translation>
    </message>
    <message>
        <source>Query %1: expected at most %2 metrics and %3 bucketAggs</source>
        <translation>查询 %1：最多 %2 个 metrics 和 %3 个 bucketAggs</translation>
    </message>
    <message>
        <source>Query %1: bucketAggs is empty: expected at least one, such as a date_histogram</source>
        <translation>查询 %1：bucketAggs 为空：应至少有一项，例如 date_histogram</translation>
    </message>
    <message>
        <source>failed to parse expression &apos;%1&apos;: %L2</source>
        <translation>无法解析表达式“%1”：%L2</translation>
    </message>
    <message>
        <source>unable to find dependent node &apos;%1&apos;</source>
        <translation>找不到所依赖的查询或表达式“%1”</translation>
    </message>
    <message>
        <source>expression &apos;%1&apos; cannot reference itself. Must be query or another expression</source>
        <translation>表达式“%1”不能引用自身，只能引用查询或其他表达式</translation>
    </message>
    <message>
        <source>[sse.dependencyError] did not execute expression [%1] due to a failure of the dependent expression or query [%2]</source>
        <translation>由于所依赖的表达式或查询 [%2] 失败，未执行表达式 [%1]</translation>
    </message>
    <message>
        <source>an operator or the end</source>
        <translation>运算符或结尾</translation>
    </message>
    <message>
        <source>a number, a variable such as $A, a function or (</source>
        <translation>数字、变量（如 $A）、函数或 (</translation>
    </message>
    <message>
        <source>the name of a query after $</source>
        <translation>$ 之后的查询名称</translation>
    </message>
    <message>
        <source>a function that exists, not &quot;%1&quot;</source>
        <translation>已有的函数，而不是“%1”</translation>
    </message>
    <message>
        <source>at character %1: expected %L2</source>
        <translation>第 %1 个字符处：应为 %L2</translation>
    </message>
    <message>
        <source>at character %1: nested more than %2 levels deep</source>
        <translation>第 %1 个字符处：嵌套超过 %2 层</translation>
    </message>
    <message>
        <source>the expression has %1 characters: at most %2 are accepted</source>
        <translation>表达式有 %1 个字符：最多允许 %2 个</translation>
    </message>
    <message>
        <source>The data of query %1 has no number column, so it cannot be used in an expression</source>
        <translation>查询 %1 的数据没有数值列，因此不能用于表达式</translation>
    </message>
    <message>
        <source>%1 and %2 series cannot be combined: at most %3 pairs are tried</source>
        <translation>无法组合 %1 个和 %2 个序列：最多尝试 %3 对</translation>
    </message>
    <message>
        <source>the series cannot be sampled further; the time range is shorter than the interval</source>
        <translation>无法对序列继续采样；时间范围短于间隔</translation>
    </message>
    <message>
        <source>a window of %1 ms gives more than %2 points</source>
        <translation>%1 毫秒的窗口会产生超过 %2 个点</translation>
    </message>
    <message>
        <source>Reduce operation is not needed. Input query or expression %1 is already reduced data.</source>
        <translation>无需归约。输入的查询或表达式 %1 已是归约后的数据。</translation>
    </message>
    <message>
        <source>can only resample type series, got a number</source>
        <translation>只能对序列重采样，实际为数字</translation>
    </message>
    <message>
        <source>Only the first 100,000 series are shown.</source>
        <translation>仅显示前 100,000 个序列。</translation>
    </message>
    <message>
        <source>Query %1: target is empty: expected a path such as servers.*.load, or a function</source>
        <translation>查询 %1：target 为空：应为形如 servers.*.load 的路径或函数</translation>
    </message>
    <message>
        <source>Successfully connected to Graphite.</source>
        <translation>已成功连接到 Graphite。</translation>
    </message>
    <message>
        <source>InfluxDB refused our token (HTTP status %1)</source>
        <translation>InfluxDB 拒绝了我们的令牌（HTTP 状态 %1）</translation>
    </message>
    <message>
        <source>InfluxDB refused our credentials (HTTP status %1)</source>
        <translation>InfluxDB 拒绝了我们的凭据（HTTP 状态 %1）</translation>
    </message>
    <message>
        <source>datasource is working. %1 %2 found</source>
        <translation>数据源工作正常。找到 %1 个 %2</translation>
    </message>
    <message>
        <source>Query %1: expected query text, or a measurement and what to select</source>
        <translation>查询 %1：应提供查询文本，或者 measurement 及要选择的内容</translation>
    </message>
    <message>
        <source>Query %1: expr is empty: expected a LogQL expression</source>
        <translation>查询 %1：expr 为空：应为 LogQL 表达式</translation>
    </message>
    <message>
        <source>The variable&apos;s query: expected label_names(), label_values(label) or label_values({…}, label)</source>
        <translation>变量的查询：应为 label_names()、label_values(label) 或 label_values({…}, label)</translation>
    </message>
    <message>
        <source>The answer has more than the %1 points that are accepted</source>
        <translation>响应中的点数超过了允许的 %1 个</translation>
    </message>
    <message>
        <source>Successfully queried the Prometheus API.</source>
        <translation>已成功查询 Prometheus API。</translation>
    </message>
    <message>
        <source>Only the first %1 rows are shown: choose a shorter time range or fewer series.</source>
        <translation>仅显示前 %1 行：请选择更短的时间范围或更少的序列。</translation>
    </message>
    <message>
        <source>Query %1: expr is empty: expected a PromQL expression</source>
        <translation>查询 %1：expr 为空：应为 PromQL 表达式</translation>
    </message>
    <message>
        <source>expected a label, or a selector and a label, got &quot;%1&quot;</source>
        <translation>应为标签，或者选择器加标签，实际为“%1”</translation>
    </message>
    <message>
        <source>The variable&apos;s query is empty: expected label_values(…), label_names(), metrics(…), query_result(…) or a selector</source>
        <translation>变量的查询为空：应为 label_values(…)、label_names()、metrics(…)、query_result(…) 或选择器</translation>
    </message>
    <message>
        <source>the client library does not start</source>
        <translation>客户端库无法启动</translation>
    </message>
    <message>
        <source>COPY from or to the client is not possible</source>
        <translation>不支持与客户端之间的 COPY</translation>
    </message>
    <message>
        <source>the connection was lost</source>
        <translation>连接已断开</translation>
    </message>
    <message>
        <source>Data source &quot;%1&quot; could not be reached</source>
        <translation>无法连接数据源“%1”</translation>
    </message>
    <message>
        <source>Data source &quot;%1&quot;: failed to connect: %2</source>
        <translation>数据源“%1”：连接失败：%2</translation>
    </message>
    <message>
        <source>db query error: %1</source>
        <translation>数据库查询错误：%1</translation>
    </message>
    <message>
        <source>db has no time column: no time column found; expected times in a column named time, or the format table</source>
        <translation>未找到时间列；应在名为 time 的列中提供时间，或使用表格格式</translation>
    </message>
    <message>
        <source>Only the first 10,000 series are shown: each combination of the text columns is one.</source>
        <translation>仅显示前 10,000 个序列：文本列的每种组合都是一个序列。</translation>
    </message>
    <message>
        <source>Gaps are not filled, since that would make more than 2,000,000 points: choose a longer interval.</source>
        <translation>未填补空缺，因为那会产生超过 2,000,000 个点：请选择更长的间隔。</translation>
    </message>
    <message>
        <source>interpolation failed: %L1</source>
        <translation>替换失败：%L1</translation>
    </message>
    <message>
        <source>macro __%1 stands within three others</source>
        <translation>宏 __%1 嵌套在另外三个宏之中</translation>
    </message>
    <message>
        <source>macro __%1 lacks its closing bracket</source>
        <translation>宏 __%1 缺少右括号</translation>
    </message>
    <message>
        <source>unknown macro &quot;__%1&quot;</source>
        <translation>未知的宏“__%1”</translation>
    </message>
    <message>
        <source>missing time column argument for macro __%1</source>
        <translation>宏 __%1 缺少时间列参数</translation>
    </message>
    <message>
        <source>macro __%1 needs time column and interval and optional fill value</source>
        <translation>宏 __%1 需要时间列、间隔以及可选的填充值</translation>
    </message>
    <message>
        <source>error parsing interval %1: expected one like 5m</source>
        <translation>无法解析间隔 %1：应形如 5m</translation>
    </message>
    <message>
        <source>error parsing fill value %1: expected NULL, previous or a number</source>
        <translation>无法解析填充值 %1：应为 NULL、previous 或数字</translation>
    </message>
    <message>
        <source>The answer is larger than the %1 MiB that are accepted</source>
        <translation>响应超过了允许的 %1 MiB</translation>
    </message>
    <message>
        <source>The query was cancelled</source>
        <translation>查询已取消</translation>
    </message>
    <message>
        <source>Data source &quot;%1&quot; did not answer within %2 s</source>
        <translation>数据源“%1”未在 %2 秒内响应</translation>
    </message>
    <message>
        <source>%1 queries wait for data source &quot;%2&quot; already</source>
        <translation>已有 %1 个查询在等待数据源“%2”</translation>
    </message>
    <message>
        <source>%L1 The transaction was rolled back.</source>
        <translation>%L1事务已回滚。</translation>
    </message>
    <message>
        <source>the SQL row limit</source>
        <translation>SQL 行数上限</translation>
    </message>
    <message>
        <source>the limit of 64 MiB</source>
        <translation>64 MiB 的上限</translation>
    </message>
    <message>
        <source>Data source &quot;%1&quot;: %L2</source>
        <translation>数据源“%1”：%L2</translation>
    </message>
    <message>
        <source>sslmode is &quot;%1&quot;: expected one of %2</source>
        <translation>sslmode 为“%1”：应为 %2 之一</translation>
    </message>
    <message>
        <source>%1 names a file of the server: expected its content in secureJsonData.%2</source>
        <translation>%1 指向服务器上的文件：应在 secureJsonData.%2 中提供其内容</translation>
    </message>
    <message>
        <source>url has no host: expected host:port, and no socket of the server</source>
        <translation>url 中没有主机：应为 host:port，且不能是服务器上的套接字</translation>
    </message>
    <message>
        <source>user is empty: expected the name of an account of the database</source>
        <translation>user 为空：应为数据库账号的名称</translation>
    </message>
    <message>
        <source>rawSql has the character U+0000: expected text</source>
        <translation>rawSql 含有字符 U+0000：应为文本</translation>
    </message>
    <message>
        <source>CSV row %1 has %2 cells: expected at most %3, as the first row has</source>
        <translation>CSV 第 %1 行有 %2 个单元格：最多应与第一行一样有 %3 个</translation>
    </message>
    <message>
        <source>The CSV text has more than %1 rows</source>
        <translation>CSV 文本超过 %1 行</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a number: expected numbers and null, separated by commas</source>
        <translation>“%1”不是数字：应为以逗号分隔的数字和 null</translation>
    </message>
    <message>
        <source>timeStep and the number of values must be above 0</source>
        <translation>timeStep 和值的个数必须大于 0</translation>
    </message>
    <message>
        <source>a list of queries</source>
        <translation>查询列表</translation>
    </message>
    <message>
        <source>at most 40 characters</source>
        <translation>最多 40 个字符</translation>
    </message>
    <message>
        <source>Query in query history not found</source>
        <translation>查询历史中未找到该查询</translation>
    </message>
    <message>
        <source>a whole number from 0, or -1 for no limit</source>
        <translation>不小于 0 的整数，或表示不限的 -1</translation>
    </message>
    <message>
        <source>Quotas not enabled</source>
        <translation>未启用配额</translation>
    </message>
    <message>
        <source>user not found</source>
        <translation>未找到用户</translation>
    </message>
    <message>
        <source>quota target &quot;%1&quot; is not known: expected one of %2</source>
        <translation>未知的配额对象“%1”：应为 %2 之一</translation>
    </message>
    <message>
        <source>%1 Quota reached</source>
        <translation>%1 配额已用完</translation>
    </message>
    <message>
        <source>the renderer could not be started: %1</source>
        <translation>无法启动渲染器：%1</translation>
    </message>
    <message>
        <source>the renderer ended without a picture: see the node&apos;s standard error</source>
        <translation>渲染器未生成图片就已退出：请查看节点的标准错误输出</translation>
    </message>
    <message>
        <source>the picture was broken off</source>
        <translation>图片生成已中断</translation>
    </message>
    <message>
        <source>the panels hold more than %1 MiB: draw fewer of them</source>
        <translation>面板数据超过 %1 MiB：请减少要绘制的面板</translation>
    </message>
    <message>
        <source>this node draws %1 pictures already: try again in a moment</source>
        <translation>此节点已在绘制 %1 张图片：请稍后再试</translation>
    </message>
    <message>
        <source>this node draws no pictures: expected metrics-dashboard-renderer beside its program</source>
        <translation>此节点不能绘制图片：其程序旁应有 metrics-dashboard-renderer</translation>
    </message>
    <message>
        <source>the picture was not drawn</source>
        <translation>图片未绘制完成</translation>
    </message>
    <message>
        <source>the data sources have not answered</source>
        <translation>数据源没有响应</translation>
    </message>
    <message>
        <source>%L1 within the timeout of %2 s</source>
        <translation>%L1（时限为 %2 秒）</translation>
    </message>
    <message>
        <source>%1 is &quot;%2&quot;: expected %L3</source>
        <translation>%1 为“%2”：应为 %L3</translation>
    </message>
    <message>
        <source>a number from %1 to %2</source>
        <translation>%1 到 %2 之间的数字</translation>
    </message>
    <message>
        <source>the id of a panel, such as 2 or panel-2</source>
        <translation>面板的 id，例如 2 或 panel-2</translation>
    </message>
    <message>
        <source>Limit is above maximum allowed (5000), use page parameter to access hits beyond limit</source>
        <translation>limit 超过了最大值（5000），请使用 page 参数获取更多结果</translation>
    </message>
    <message>
        <source>search supports UIDs or IDs, not both</source>
        <translation>搜索支持 UID 或 ID，但不能同时使用</translation>
    </message>
    <message>
        <source>Query %1, %L2</source>
        <translation>查询 %1，%L2</translation>
    </message>
    <message>
        <source>The nodes write their key figures every 15 s.</source>
        <translation>节点每 15 秒写入一次关键指标。</translation>
    </message>
    <message>
        <source>expected a selector such as md_up</source>
        <translation>应为选择器，例如 md_up</translation>
    </message>
    <message>
        <source>The range has more than %1 samples of nodes</source>
        <translation>该时间范围内的节点样本超过 %1 个</translation>
    </message>
    <message>
        <source>a metric, a function, a number or (</source>
        <translation>指标、函数、数字或 (</translation>
    </message>
    <message>
        <source>a function of the self metrics (%1)</source>
        <translation>自身指标支持的函数（%1）</translation>
    </message>
    <message>
        <source>a selector without a window</source>
        <translation>不带窗口的选择器</translation>
    </message>
    <message>
        <source>a selector with a window such as x[5m]</source>
        <translation>带窗口的选择器，例如 x[5m]</translation>
    </message>
    <message>
        <source>a label or )</source>
        <translation>标签或 )</translation>
    </message>
    <message>
        <source>a metric or a matcher</source>
        <translation>指标或匹配条件</translation>
    </message>
    <message>
        <source>a label or }</source>
        <translation>标签或 }</translation>
    </message>
    <message>
        <source>a duration such as 5m and ]</source>
        <translation>形如 5m 的时长和 ]</translation>
    </message>
    <message>
        <source>a text in quotes</source>
        <translation>带引号的文本</translation>
    </message>
    <message>
        <source>the closing quote</source>
        <translation>右引号</translation>
    </message>
    <message>
        <source>%L1, not &quot;%2&quot;</source>
        <translation>%L1，而不是“%2”</translation>
    </message>
    <message>
        <source>at most %1 levels of nesting</source>
        <translation>最多 %1 层嵌套</translation>
    </message>
    <message>
        <source>the query has %1 characters: at most %2 are accepted</source>
        <translation>查询有 %1 个字符：最多允许 %2 个</translation>
    </message>
    <message>
        <source>%1 series at %2 times: at most %3 points are calculated</source>
        <translation>%1 个序列、%2 个时间点：最多计算 %3 个点</translation>
    </message>
    <message>
        <source>a selector with a window needs a function such as rate around it</source>
        <translation>带窗口的选择器必须放在 rate 之类的函数中</translation>
    </message>
    <message>
        <source>%1 needs series, not a number</source>
        <translation>%1 需要序列，而不是数字</translation>
    </message>
    <message>
        <source>Invalid role specified</source>
        <translation>指定的角色无效</translation>
    </message>
    <message>
        <source>Number of seconds before expiration should be set</source>
        <translation>必须设置有效期的秒数</translation>
    </message>
    <message>
        <source>Number of seconds before expiration is greater than the global limit</source>
        <translation>有效期的秒数超过了全局上限</translation>
    </message>
    <message>
        <source>invalid SecondsToLive value</source>
        <translation>SecondsToLive 的值无效</translation>
    </message>
    <message>
        <source>service account token with given name already exists in the organization</source>
        <translation>该组织中已存在同名的服务账号令牌</translation>
    </message>
    <message>
        <source>negative value for SecondsToLive</source>
        <translation>SecondsToLive 的值为负数</translation>
    </message>
    <message>
        <source>API key, organization ID and name must be unique</source>
        <translation>该组织中已存在同名的 API 密钥</translation>
    </message>
    <message>
        <source>Failed to delete service account token</source>
        <translation>无法删除服务账号令牌</translation>
    </message>
    <message>
        <source>Failed to delete API key</source>
        <translation>无法删除 API 密钥</translation>
    </message>
    <message>
        <source>invalid role specified</source>
        <translation>指定的角色无效</translation>
    </message>
    <message>
        <source>Failed to retrieve service account</source>
        <translation>无法获取服务账号</translation>
    </message>
    <message>
        <source>Failed to create service account: service account already exists</source>
        <translation>无法创建服务账号：该服务账号已存在</translation>
    </message>
    <message>
        <source>Too many unknown tokens: try again in 10 seconds</source>
        <translation>未知令牌过多：请 10 秒后再试</translation>
    </message>
    <message>
        <source>Invalid username or password</source>
        <translation>用户名或密码错误</translation>
    </message>
    <message>
        <source>bad login data</source>
        <translation>登录数据有误</translation>
    </message>
    <message>
        <source>Invalid or expired sign-in code</source>
        <translation>登录码无效或已过期</translation>
    </message>
    <message>
        <source>the counters of failed sign-ins are deleted as fast as they are made</source>
        <translation>登录失败的计数器刚创建就被删除</translation>
    </message>
    <message>
        <source>invalid API key</source>
        <translation>API 密钥无效</translation>
    </message>
    <message>
        <source>Revoked token</source>
        <translation>令牌已撤销</translation>
    </message>
    <message>
        <source>Expired API key</source>
        <translation>API 密钥已过期</translation>
    </message>
    <message>
        <source>Service account is disabled</source>
        <translation>服务账号已禁用</translation>
    </message>
    <message>
        <source>Invalid Basic Auth Header</source>
        <translation>Basic 认证请求头无效</translation>
    </message>
    <message>
        <source>You cannot logout yourself</source>
        <translation>不能在此处让自己退出登录</translation>
    </message>
    <message>
        <source>Cannot revoke active user auth token</source>
        <translation>无法撤销当前正在使用的会话</translation>
    </message>
    <message>
        <source>Token revoked</source>
        <translation>令牌已被撤销</translation>
    </message>
    <message>
        <source>the new session is gone</source>
        <translation>新会话已不存在</translation>
    </message>
    <message>
        <source>User auth token not found</source>
        <translation>未找到会话</translation>
    </message>
    <message>
        <source>Path should be relative</source>
        <translation>路径应为相对路径</translation>
    </message>
    <message>
        <source>Invalid short URL path</source>
        <translation>短链接的路径无效</translation>
    </message>
    <message>
        <source>The snapshot would be larger than %1 MiB: take it of one panel, or choose fewer series.</source>
        <translation>快照将超过 %1 MiB：请只为一个面板创建快照，或选择更少的序列。</translation>
    </message>
    <message>
        <source>External dashboard creation is disabled</source>
        <translation>已禁用创建外部快照</translation>
    </message>
    <message>
        <source>seconds, or 0 for never</source>
        <translation>秒数，或表示永不过期的 0</translation>
    </message>
    <message>
        <source>expected at most %1 letters, digits, hyphens or underscores</source>
        <translation>最多 %1 个字母、数字、连字符或下划线</translation>
    </message>
    <message>
        <source>Snapshot not found</source>
        <translation>未找到快照</translation>
    </message>
    <message>
        <source>Dashboard Snapshots are disabled</source>
        <translation>仪表板快照已禁用</translation>
    </message>
    <message>
        <source>A snapshot with this key or deleteKey already exists</source>
        <translation>已存在使用此 key 或 deleteKey 的快照</translation>
    </message>
    <message>
        <source>Access denied to this snapshot</source>
        <translation>无权访问此快照</translation>
    </message>
    <message>
        <source>Invalid dashboard ID</source>
        <translation>仪表板 ID 无效</translation>
    </message>
    <message>
        <source>Team not found</source>
        <translation>未找到团队</translation>
    </message>
    <message>
        <source>email must have at most %1 characters</source>
        <translation>邮箱地址最多 %1 个字符</translation>
    </message>
    <message>
        <source>Team member not found.</source>
        <translation>未找到团队成员。</translation>
    </message>
    <message>
        <source>Failed to delete Team. ID not found</source>
        <translation>无法删除团队：未找到该 ID</translation>
    </message>
    <message>
        <source>failed to set user permission: user %1 is no member of this organization</source>
        <translation>无法设置用户权限：用户 %1 不是此组织的成员</translation>
    </message>
    <message>
        <source>%1 is no member of this organization</source>
        <translation>%1 不是此组织的成员</translation>
    </message>
    <message>
        <source>New password too short</source>
        <translation>新密码太短</translation>
    </message>
    <message>
        <source>Invalid old password</source>
        <translation>旧密码错误</translation>
    </message>
    <message>
        <source>Validation error, need to specify either username or email</source>
        <translation>必须提供用户名或邮箱地址</translation>
    </message>
    <message>
        <source>the password has %1 bytes: at most %2 are accepted</source>
        <translation>密码有 %1 字节：最多允许 %2 字节</translation>
    </message>
    <message>
        <source>expected at least %1 characters</source>
        <translation>应至少有 %1 个字符</translation>
    </message>
    <message>
        <source>there is an organization &quot;%1&quot; already, so the user cannot have one of that name</source>
        <translation>已存在组织“%1”，因此无法为该用户创建同名组织</translation>
    </message>
    <message>
        <source>organization not found</source>
        <translation>未找到组织</translation>
    </message>
    <message>
        <source>Update would result in user login conflict</source>
        <translation>该用户名或邮箱地址已被他人使用</translation>
    </message>
    <message>
        <source>Not a valid organization</source>
        <translation>不是有效的组织</translation>
    </message>
    <message>
        <source>cannot remove last grafana admin</source>
        <translation>无法移除最后一位服务器管理员</translation>
    </message>
    <message>
        <source>the integration was deleted</source>
        <translation>该集成已被删除</translation>
    </message>
    <message>
        <source>no contact point has an integration with uid &quot;%1&quot;</source>
        <translation>没有任何联络点含有 uid 为“%1”的集成</translation>
    </message>
    <message>
        <source>%L1; the file begins with the ``` of Markdown</source>
        <translation>%L1；文件以 Markdown 的 ``` 开头</translation>
    </message>
    <message>
        <source>%L1; lines are indented with tabs, expected spaces</source>
        <translation>%L1；有些行使用制表符缩进，应使用空格</translation>
    </message>
    <message>
        <source>%L1; the file has no-break spaces (U+00A0), expected plain ones</source>
        <translation>%L1；文件含有不换行空格（U+00A0），应使用普通空格</translation>
    </message>
    <message>
        <source>expected at most 64 levels, and aliases that make the file at most ten times as large</source>
        <translation>最多 64 层，且别名展开后文件最多为原来的十倍</translation>
    </message>
    <message>
        <source>%1 line %2: %L3</source>
        <translation>%1 第 %2 行：%L3</translation>
    </message>
    <message>
        <source>%1the file: expected %L2, got %L3</source>
        <translation>%1文件：应为 %L2，实际为 %L3</translation>
    </message>
    <message>
        <source>at most %1 MiB and 64 levels</source>
        <translation>最多 %1 MiB 和 64 层</translation>
    </message>
    <message>
        <source>the start was given up</source>
        <translation>已放弃启动</translation>
    </message>
    <message>
        <source>the lease %1 has another holder by now</source>
        <translation>租约 %1 现已由其他节点持有</translation>
    </message>
    <message>
        <source>the database does not answer</source>
        <translation>数据库没有响应</translation>
    </message>
    <message>
        <source>Too many sign-ins at once, please try again</source>
        <translation>同时登录的请求过多，请重试</translation>
    </message>
    <message>
        <source>any of %1</source>
        <translation>%1 中的任意一项</translation>
    </message>
    <message>
        <source>origin not allowed</source>
        <translation>不允许该来源</translation>
    </message>
    <message>
        <source>malformed request header</source>
        <translation>请求头格式有误</translation>
    </message>
    <message>
        <source>request line is too long</source>
        <translation>请求行过长</translation>
    </message>
    <message>
        <source>request header is too large</source>
        <translation>请求头过大</translation>
    </message>
    <message>
        <source>request body is too large: at most %1 bytes are accepted here</source>
        <translation>请求体过大：此处最多允许 %1 字节</translation>
    </message>
    <message>
        <source>too many request bodies at once</source>
        <translation>同时上传的请求体过多</translation>
    </message>
    <message>
        <source>malformed request body</source>
        <translation>请求体格式有误</translation>
    </message>
    <message>
        <source>the request took too long</source>
        <translation>请求耗时过长</translation>
    </message>
    <message>
        <source>the request did not come in time</source>
        <translation>请求未及时到达</translation>
    </message>
    <message>
        <source>the server is stopping</source>
        <translation>服务器正在停止</translation>
    </message>
    <message>
        <source>malformed request target</source>
        <translation>请求目标格式有误</translation>
    </message>
    <message>
        <source>the server is starting</source>
        <translation>服务器正在启动</translation>
    </message>
    <message>
        <source>request bodies must not be compressed</source>
        <translation>请求体不能压缩</translation>
    </message>
    <message>
        <source>a WebSocket needs HTTP/1.1</source>
        <translation>WebSocket 需要 HTTP/1.1</translation>
    </message>
    <message>
        <source>%1 is invalid</source>
        <translation>%1 无效</translation>
    </message>
    <message>
        <source>expected application/json, got nothing</source>
        <translation>应为 application/json，但未提供</translation>
    </message>
    <message>
        <source>expected application/json, got %1</source>
        <translation>应为 application/json，实际为 %1</translation>
    </message>
    <message>
        <source>the body: %L1</source>
        <translation>请求体：%L1</translation>
    </message>
    <message>
        <source>Internal Server Error</source>
        <translation>服务器内部错误</translation>
    </message>
    <message>
        <source>Not Found</source>
        <translation>未找到</translation>
    </message>
    <message>
        <source>expected a WebSocket of version 13</source>
        <translation>应为版本 13 的 WebSocket</translation>
    </message>
    <message>
        <source>The request could not be started</source>
        <translation>无法发起请求</translation>
    </message>
    <message>
        <source>The request was cancelled</source>
        <translation>请求已取消</translation>
    </message>
    <message>
        <source>The node is stopping</source>
        <translation>节点正在停止</translation>
    </message>
    <message>
        <source>The server</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>too many e-mails wait for the mail server</source>
        <translation>等待邮件服务器的邮件过多</translation>
    </message>
    <message>
        <source>&quot;%1&quot;: expected an e-mail address such as ada@example.org</source>
        <translation>“%1”：应为形如 ada@example.org 的邮箱地址</translation>
    </message>
    <message>
        <source>the node is stopping</source>
        <translation>节点正在停止</translation>
    </message>
    <message>
        <source>out of memory</source>
        <translation>内存不足</translation>
    </message>
    <message>
        <source>the mail server cannot be reached</source>
        <translation>无法连接邮件服务器</translation>
    </message>
    <message>
        <source>the mail server offers no encryption, which [smtp] startTLS_policy or a password demands</source>
        <translation>邮件服务器不提供加密，而 [smtp] startTLS_policy 或使用密码都要求加密</translation>
    </message>
    <message>
        <source>the mail server did not say whether it took the message</source>
        <translation>邮件服务器未告知是否已接收该邮件</translation>
    </message>
    <message>
        <source>the mail server does not answer</source>
        <translation>邮件服务器没有响应</translation>
    </message>
    <message>
        <source>%L1 could not be reached</source>
        <translation>无法连接%L1</translation>
    </message>
    <message>
        <source>Out of memory</source>
        <translation>内存不足</translation>
    </message>
    <message>
        <source>header &quot;%1&quot;: expected a name without &apos;:&apos; and a value of one line</source>
        <translation>请求头“%1”：应为不含“:”的名称和单行的值</translation>
    </message>
    <message>
        <source>%L1 did not answer within %2 s</source>
        <translation>%L1未在 %2 秒内响应</translation>
    </message>
    <message>
        <source>%L1 gave an answer that is not valid HTTP</source>
        <translation>%L1的响应不是有效的 HTTP</translation>
    </message>
    <message>
        <source>The TLS certificates do not fit: check CA certificate, server name, client certificate and key</source>
        <translation>TLS 证书不匹配：请检查 CA 证书、服务器名称、客户端证书和密钥</translation>
    </message>
    <message>
        <source>%L1 broke off, or its answer is not valid HTTP</source>
        <translation>%L1中断了连接，或其响应不是有效的 HTTP</translation>
    </message>
    <message>
        <source>there is no such file that the user who runs this may read</source>
        <translation>没有运行此程序的用户可读取的该文件</translation>
    </message>
    <message>
        <source>%1 at %2 cannot be used: %L3</source>
        <translation>无法使用位于 %2 的 %1：%L3</translation>
    </message>
    <message>
        <source>no database host is configured</source>
        <translation>未配置数据库主机</translation>
    </message>
    <message>
        <source>text must not contain the character U+0000</source>
        <translation>文本不能含有字符 U+0000</translation>
    </message>
    <message>
        <source>unknown parameter &quot;%1&quot;, expected sslmode, sslrootcert, sslcert, sslkey or host</source>
        <translation>未知的参数“%1”，应为 sslmode、sslrootcert、sslcert、sslkey 或 host</translation>
    </message>
    <message>
        <source>database type &quot;%1&quot; is unknown, expected sqlite3, postgres or mysql</source>
        <translation>未知的数据库类型“%1”，应为 sqlite3、postgres 或 mysql</translation>
    </message>
    <message>
        <source>ssl_mode &quot;%1&quot; is unknown, expected disable, allow, prefer, require, verify-ca or verify-full</source>
        <translation>未知的 ssl_mode“%1”，应为 disable、allow、prefer、require、verify-ca 或 verify-full</translation>
    </message>
    <message>
        <source>expected postgres://…, mysql://… or sqlite3:///path</source>
        <translation>应为 postgres://…、mysql://… 或 sqlite3:///path</translation>
    </message>
    <message>
        <source>expected the path of a file after sqlite3://</source>
        <translation>sqlite3:// 之后应为文件路径</translation>
    </message>
    <message>
        <source>expected the database&apos;s name after the host, as in …@host:port/name</source>
        <translation>主机之后应为数据库名称，例如 …@host:port/name</translation>
    </message>
    <message>
        <source>the database holds tables of another program, such as &quot;%1&quot;; expected an empty database</source>
        <translation>数据库中有其他程序的表，例如“%1”；应为空数据库</translation>
    </message>
    <message>
        <source>%1 holds the migration lock of the database, and nothing moved for %2 s</source>
        <translation>%1 持有数据库的迁移锁，且已有 %2 秒没有进展</translation>
    </message>
    <message>
        <source>waits for %1, which migrates the database</source>
        <translation>正在等待 %1 迁移数据库</translation>
    </message>
    <message>
        <source>%1 still runs; upgrade it to release %2, or stop it, before release %3 changes the schema</source>
        <translation>%1 仍在运行；请在版本 %3 更改表结构之前将其升级到版本 %2 或停止它</translation>
    </message>
    <message>
        <source>An entry with these values exists already</source>
        <translation>已存在具有这些值的条目</translation>
    </message>
    <message>
        <source>The database is busy</source>
        <translation>数据库正忙</translation>
    </message>
    <message>
        <source>The database does not answer</source>
        <translation>数据库没有响应</translation>
    </message>
    <message>
        <source>The database accepts no writes at present</source>
        <translation>数据库目前不接受写入</translation>
    </message>
    <message>
        <source>The database did not finish a statement in time</source>
        <translation>数据库未能及时执行完语句</translation>
    </message>
    <message>
        <source>The disk of the database is full or cannot be written; free some space there</source>
        <translation>数据库的磁盘已满或无法写入；请释放一些空间</translation>
    </message>
    <message>
        <source>The database does not confirm commits: its synchronous standby may be gone, or the disk of its log stalls. A change that was under way may still take effect</source>
        <translation>数据库不确认提交：可能是其同步备库已失效，或日志所在的磁盘卡住。进行中的更改仍可能生效</translation>
    </message>
    <message>
        <source>The tables of the database are gone, as if it was dropped and made anew. Restore a backup, or run &quot;metrics-dashboard-server migrate&quot; to begin with an empty database; the nodes then serve again by themselves</source>
        <translation>数据库的表已不存在，似乎数据库被删除后又重新创建。请还原备份，或运行“metrics-dashboard-server migrate”从空数据库开始；之后节点会自动恢复服务</translation>
    </message>
    <message>
        <source>The database has no connections or memory left</source>
        <translation>数据库的连接或内存已耗尽</translation>
    </message>
    <message>
        <source>This is more than the database takes at once; raise its setting max_allowed_packet</source>
        <translation>超出了数据库单次可接收的大小；请调高其 max_allowed_packet 设置</translation>
    </message>
    <message>
        <source>The file of the database is damaged; stop the node and restore a backup</source>
        <translation>数据库文件已损坏；请停止节点并还原备份</translation>
    </message>
    <message>
        <source>The file of the database was deleted or replaced while the node used it; stop the node, delete the files -wal and -shm beside it, and start the node again</source>
        <translation>数据库文件在节点使用期间被删除或替换；请停止节点，删除其旁边的 -wal 和 -shm 文件，然后重新启动节点</translation>
    </message>
    <message>
        <source>The database refuses access</source>
        <translation>数据库拒绝访问</translation>
    </message>
    <message>
        <source>The database has forgotten a prepared statement</source>
        <translation>数据库丢失了一条预处理语句</translation>
    </message>
    <message>
        <source>ssl_mode verify-full is not possible with MySQL, whose Qt driver cannot check the server&apos;s name; use verify-ca with the certificate of an authority of your own</source>
        <translation>MySQL 无法使用 ssl_mode verify-full，因为其 Qt 驱动不能校验服务器名称；请使用 verify-ca 和您自己的证书颁发机构的证书</translation>
    </message>
    <message>
        <source>it is a Galera cluster (wsrep_on), whose nodes do not share locks; use one primary</source>
        <translation>这是 Galera 集群（wsrep_on），其节点之间不共享锁；请使用单一主库</translation>
    </message>
    <message>
        <source>it is a multi-primary group (group_replication_single_primary_mode=OFF); use one primary</source>
        <translation>这是多主复制组（group_replication_single_primary_mode=OFF）；请使用单一主库</translation>
    </message>
    <message>
        <source>its binlog_format is STATEMENT, which cannot log what nodes write; set binlog_format=ROW</source>
        <translation>其 binlog_format 为 STATEMENT，无法记录节点的写入；请设置 binlog_format=ROW</translation>
    </message>
    <message>
        <source>it is a replica or read-only</source>
        <translation>它是副本或处于只读状态</translation>
    </message>
    <message>
        <source>it runs with --sysdate-is-now, which makes SYSDATE() stand still; remove that option</source>
        <translation>它以 --sysdate-is-now 运行，导致 SYSDATE() 停止变化；请移除该选项</translation>
    </message>
    <message>
        <source>it offers no TLS, which ssl_mode %1 demands</source>
        <translation>它不提供 TLS，而 ssl_mode %1 要求使用 TLS</translation>
    </message>
    <message>
        <source>the connection is closed</source>
        <translation>连接已关闭</translation>
    </message>
    <message>
        <source>larger than max_allowed_packet</source>
        <translation>大于 max_allowed_packet</translation>
    </message>
    <message>
        <source>the encoding of the database %1 is %2, which cannot hold every character; expected one made with ENCODING &apos;UTF8&apos;</source>
        <translation>数据库 %1 的编码为 %2，无法存储所有字符；应为使用 ENCODING &apos;UTF8&apos; 创建的数据库</translation>
    </message>
    <message>
        <source>an earlier statement failed</source>
        <translation>之前的一条语句已失败</translation>
    </message>
    <message>
        <source>the user that runs this may not read and write %1; make it that user&apos;s file</source>
        <translation>运行此程序的用户无权读写 %1；请将该文件的所有者改为此用户</translation>
    </message>
    <message>
        <source>%L1; put a backup in its place, or move it away to begin with an empty database</source>
        <translation>%L1；请用备份替换它，或将其移走以从空数据库开始</translation>
    </message>
    <message>
        <source>%L1; free some space on its disk</source>
        <translation>%L1；请释放其磁盘上的一些空间</translation>
    </message>
    <message>
        <source>width, height and scale make %1 × %2 pixels: expected at most %3 million, and %4 a side</source>
        <translation>width、height 和 scale 得出 %1 × %2 像素：最多 %3 百万像素，且每边不超过 %4</translation>
    </message>
    <message>
        <source>the renderer is short of memory</source>
        <translation>渲染器内存不足</translation>
    </message>
    <message>
        <source>width %1 makes too many pages: expected at most %2</source>
        <translation>width 为 %1 时页数过多：最多 %2 页</translation>
    </message>
    <message>
        <source>panelId is %1: expected a panel that this dashboard shows</source>
        <translation>panelId 为 %1：应为此仪表板所显示的面板</translation>
    </message>
    <message>
        <source>a node with the same identity is running elsewhere</source>
        <translation>具有相同身份的节点正在别处运行</translation>
    </message>
    <message>
        <source>the database %1 says that it was left for itself; set [database] url</source>
        <translation>数据库 %1 声称已迁往它自身；请设置 [database] url</translation>
    </message>
    <message>
        <source>the database was left for %1</source>
        <translation>数据库已迁往 %1</translation>
    </message>
    <message>
        <source>a move from %1 has not finished filling this database; start the node with that one</source>
        <translation>来自 %1 的迁移尚未写完此数据库；请使用原数据库启动节点</translation>
    </message>
    <message>
        <source>the program that copied has said nothing for a minute</source>
        <translation>执行复制的程序已有一分钟没有消息</translation>
    </message>
    <message>
        <source>[security] secret_key is not set, and the one that this node has made is not the cluster&apos;s</source>
        <translation>未设置 [security] secret_key，而此节点自行生成的密钥不是集群的密钥</translation>
    </message>
    <message>
        <source>[security] secret_key differs from the one that the cluster was made with</source>
        <translation>[security] secret_key 与创建集群时所用的不同</translation>
    </message>
    <message>
        <source>something else</source>
        <translation>其他内容</translation>
    </message>
    <message>
        <source>the body: expected an object, got %L1</source>
        <translation>请求体：应为对象，实际为 %L1</translation>
    </message>
    <message>
        <source>expected an object, got %L1</source>
        <translation>应为对象，实际为 %L1</translation>
    </message>
    <message>
        <source>text without NUL characters</source>
        <translation>不含 NUL 字符的文本</translation>
    </message>
    <message>
        <source>text that is not empty</source>
        <translation>非空文本</translation>
    </message>
    <message>
        <source>expected text</source>
        <translation>应为文本</translation>
    </message>
    <message>
        <source>a positive whole number</source>
        <translation>正整数</translation>
    </message>
    <message>
        <source>a whole number from 0 to %1</source>
        <translation>0 到 %1 之间的整数</translation>
    </message>
    <message>
        <source>a list of texts</source>
        <translation>文本列表</translation>
    </message>
    <message>
        <source>the body: expected %L1, got %L2</source>
        <translation>请求体：应为 %L1，实际为 %L2</translation>
    </message>
    <message>
        <source>a whole number from %1 to %2</source>
        <translation>%1 到 %2 之间的整数</translation>
    </message>
    <message>
        <source>The answer is not as expected: %L1</source>
        <translation>响应与预期不符：%L1</translation>
    </message>
    <message>
        <source>another kind of value</source>
        <translation>其他类型的值</translation>
    </message>
    <message>
        <source>fields.type &quot;%1&quot;: expected time, number, string, boolean or other</source>
        <translation>fields.type“%1”：应为 time、number、string、boolean 或 other</translation>
    </message>
    <message>
        <source>expected row numbers of a number field</source>
        <translation>应为数值字段的行号</translation>
    </message>
    <message>
        <source>data.values of field &quot;%1&quot;, row %2: expected a %3 or null</source>
        <translation>字段“%1”的 data.values 第 %2 行：应为 %3 或 null</translation>
    </message>
    <message>
        <source>expected an object with the fields of a frame</source>
        <translation>应为包含数据帧各字段的对象</translation>
    </message>
    <message>
        <source>expected %1 columns, one for each field, got %2</source>
        <translation>应有 %1 列（每个字段一列），实际为 %2 列</translation>
    </message>
    <message>
        <source>expected columns of equal length, got %1 and %2 rows</source>
        <translation>各列长度应相同，实际为 %1 行和 %2 行</translation>
    </message>
    <message>
        <source>bad request data</source>
        <translation>请求数据有误</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a duration: expected a number with a unit, such as 30s, 5m or 1h30m</source>
        <translation>“%1”不是时长：应为带单位的数字，例如 30s、5m 或 1h30m</translation>
    </message>
    <message>
        <source>JSON of %1 bytes: at most %2 are accepted</source>
        <translation>JSON 有 %1 字节：最多允许 %2 字节</translation>
    </message>
    <message>
        <source>not valid JSON: %1</source>
        <translation>不是有效的 JSON：%1</translation>
    </message>
    <message>
        <source>expected a JSON object</source>
        <translation>应为 JSON 对象</translation>
    </message>
    <message>
        <source>regular expression: at most %1 bytes are accepted</source>
        <translation>正则表达式：最多允许 %1 字节</translation>
    </message>
    <message>
        <source>regular expression, at character %1: %2</source>
        <translation>正则表达式第 %1 个字符处：%2</translation>
    </message>
    <message>
        <source>the text begins as %1 and does not go on so: expected it saved as UTF-8</source>
        <translation>文本以 %1 编码开头，但后面并非如此：应保存为 UTF-8</translation>
    </message>
    <message>
        <source>line %1 is not in the encoding UTF-8 but in a code page such as Windows-1252, and does not tell in which: expected it saved as UTF-8</source>
        <translation>第 %1 行不是 UTF-8 编码，而是某种未注明的代码页（如 Windows-1252）：应保存为 UTF-8</translation>
    </message>
    <message>
        <source>%1 cannot be read: %2</source>
        <translation>无法读取 %1：%2</translation>
    </message>
    <message>
        <source>%1 is larger than %2 MiB</source>
        <translation>%1 大于 %2 MiB</translation>
    </message>
    <message>
        <source>Expected a time like now-6h, got &quot;%1&quot;</source>
        <translation>应为形如 now-6h 的时间，实际为“%1”</translation>
    </message>
    <message>
        <source>&quot;%1&quot; does not tell day from month: expected %2</source>
        <translation>“%1”无法区分日和月：应为 %2</translation>
    </message>
    <message>
        <source>The range ends (%1) before it begins (%2)</source>
        <translation>时间范围的结束（%1）早于开始（%2）</translation>
    </message>
    <message>
        <source>the gazetteer %1 is not built in, only countries.json and usa-states.json are</source>
        <translation>未内置地名库 %1，只内置了 countries.json 和 usa-states.json</translation>
    </message>
    <message>
        <source>no fields have latitude and longitude, a geohash or a place to look up</source>
        <translation>没有字段包含经纬度、geohash 或可查找的地点</translation>
    </message>
    <message>
        <source>it would give more than %1 cells</source>
        <translation>它会产生超过 %1 个单元格</translation>
    </message>
    <message>
        <source>Transformation %1 is left out: %L2.</source>
        <translation>已略过转换 %1：%L2。</translation>
    </message>
    <message>
        <source>Only the first %1 transformations are carried out.</source>
        <translation>仅执行前 %1 个转换。</translation>
    </message>
    <message>
        <source>Transformation %1 is unknown and left out.</source>
        <translation>未知的转换 %1 已被略过。</translation>
    </message>
    <message>
        <source>it would give %1 rows of %2 columns; at most %3 cells are possible</source>
        <translation>它会产生 %1 行 %2 列；最多只能有 %3 个单元格</translation>
    </message>
    <message>
        <source>%1 needs numbers at two different x or more</source>
        <translation>%1 至少需要两个不同 x 处的数值</translation>
    </message>
    <message>
        <source>no frame has both xFieldName &quot;%1&quot; and yFieldName &quot;%2&quot;</source>
        <translation>没有数据帧同时包含 xFieldName“%1”和 yFieldName“%2”</translation>
    </message>
    <message>
        <source>it needs the name of the label whose values become columns</source>
        <translation>需要指定将其值转为列的标签名称</translation>
    </message>
    <message>
        <source>%1 is not possible, only prepare, heading and distance are</source>
        <translation>不支持 %1，只支持 prepare、heading 和 distance</translation>
    </message>
    <message>
        <source>You&apos;ll need additional permissions to perform this action. Permissions needed: %L1</source>
        <translation>执行此操作需要更多权限。所需权限：%L1</translation>
    </message>
    <message>
        <source>An override is left out: %L1</source>
        <translation>已略过一项覆盖：%L1</translation>
    </message>
    <message>
        <source>Tab &quot;%1&quot; repeats for %2 values; the first %3 are shown</source>
        <translation>选项卡“%1”按 %2 个值重复；仅显示前 %3 个</translation>
    </message>
    <message>
        <source>Row &quot;%1&quot; repeats for %2 values; the first %3 are shown</source>
        <translation>行“%1”按 %2 个值重复；仅显示前 %3 个</translation>
    </message>
    <message>
        <source>Panel &quot;%1&quot; repeats for %2 values; the first %3 are shown</source>
        <translation>面板“%1”按 %2 个值重复；仅显示前 %3 个</translation>
    </message>
    <message>
        <source>Data source not found: %1</source>
        <translation>未找到数据源：%1</translation>
    </message>
    <message>
        <source>target refers to #%1: expected the refId of another query</source>
        <translation>target 引用了 #%1：应为另一个查询的 refId</translation>
    </message>
    <message>
        <source>target refers to #%1 in a circle, or to more than 200 queries or 1 MiB</source>
        <translation>target 循环引用了 #%1，或引用超过 200 个查询或 1 MiB</translation>
    </message>
    <message>
        <source>Filter: expected %L1, got &quot;%2&quot;</source>
        <translation>筛选条件：应为 %L1，实际为“%2”</translation>
    </message>
    <message>
        <source>the name of a label</source>
        <translation>标签名称</translation>
    </message>
    <message>
        <source>one of = != =~ !~</source>
        <translation>= != =~ !~ 之一</translation>
    </message>
    <message>
        <source>variable %1: expected one of its options, because it is used as it is</source>
        <translation>变量 %1：由于会被原样使用，应为其选项之一</translation>
    </message>
    <message>
        <source>The query is longer than 4 MiB with the values of its variables: choose fewer.</source>
        <translation>代入变量的值后查询超过 4 MiB：请少选一些值。</translation>
    </message>
    <message>
        <source>The dashboard is stored in schema v2, and its rows and tabs cannot be rearranged in the classic view: read it with ?apiVersion=v2, change that and save it</source>
        <translation>该仪表板以 v2 结构存储，其行和选项卡无法在经典视图中重新排列：请使用 ?apiVersion=v2 读取，修改后再保存</translation>
    </message>
    <message>
        <source>The legacy alert of panel &quot;%1&quot; is left out.</source>
        <translation>面板“%1”的旧版告警已略去。</translation>
    </message>
    <message>
        <source>The variable &quot;%1&quot; has a type that schema v2 lacks.</source>
        <translation>变量“%1”的类型在 v2 结构中不存在。</translation>
    </message>
    <message>
        <source>Panels that the layout does not place are left out.</source>
        <translation>布局中未放置的面板已略去。</translation>
    </message>
    <message>
        <source>Variables of rows and tabs become those of the dashboard; of equal names the first counts.</source>
        <translation>行和选项卡的变量将成为仪表板的变量；同名时以第一个为准。</translation>
    </message>
    <message>
        <source>Rules that show or hide are left out.</source>
        <translation>显示或隐藏规则已略去。</translation>
    </message>
    <message>
        <source>Tabs become rows.</source>
        <translation>选项卡将变为行。</translation>
    </message>
    <message>
        <source>Rows and tabs within others stand one after another.</source>
        <translation>嵌套的行和选项卡将依次排列。</translation>
    </message>
    <message>
        <source>Rows without a heading get one.</source>
        <translation>没有标题的行将获得标题。</translation>
    </message>
    <message>
        <source>Automatic grids become fixed ones.</source>
        <translation>自动网格将变为固定网格。</translation>
    </message>
    <message>
        <source>%L1 (line %2; JSON has no comments, and no comma before a closing bracket)</source>
        <translation>%L1（第 %2 行；JSON 不允许注释，右括号前也不能有逗号）</translation>
    </message>
    <message>
        <source>apiVersion is &quot;%1&quot;: expected v0alpha1, v1beta1, v1, v2alpha1, v2beta1 or v2</source>
        <translation>apiVersion 为“%1”：应为 v0alpha1、v1beta1、v1、v2alpha1、v2beta1 或 v2</translation>
    </message>
    <message>
        <source>queries in one panel</source>
        <translation>同一面板中的查询</translation>
    </message>
    <message>
        <source>conditions in one rule</source>
        <translation>同一规则中的条件</translation>
    </message>
    <message>
        <source>panels in one row</source>
        <translation>同一行中的面板</translation>
    </message>
    <message>
        <source>quick ranges</source>
        <translation>快捷时间范围</translation>
    </message>
    <message>
        <source>annotation queries</source>
        <translation>标注查询</translation>
    </message>
    <message>
        <source>The library panel &quot;%1&quot; was not found.</source>
        <translation>未找到库面板“%1”。</translation>
    </message>
    <message>
        <source>The library panel &quot;%1&quot; is left out: those of one dashboard have at most 16 MiB.</source>
        <translation>已略过库面板“%1”：一个仪表板的库面板合计最多 16 MiB。</translation>
    </message>
    <message>
        <source>The variable refers to itself by way of others</source>
        <translation>该变量通过其他变量引用了自身</translation>
    </message>
    <message>
        <source>Variables of type %1 are not supported</source>
        <translation>不支持类型为 %1 的变量</translation>
    </message>
    <message>
        <source>label is &quot;%1&quot;: expected the name of a label</source>
        <translation>label 为“%1”：应为标签名称</translation>
    </message>
    <message>
        <source>%L1; the data is shown as a table.</source>
        <translation>%L1；数据以表格形式显示。</translation>
    </message>
    <message>
        <source>No row has a place on the map: %L1</source>
        <translation>没有任何行在地图上有位置：%L1</translation>
    </message>
    <message>
        <source>Some of the data is not on the map: %L1.</source>
        <translation>部分数据不在地图上：%L1。</translation>
    </message>
    <message>
        <source>%L1: %L2</source>
        <extracomment>%L1: the name of a field, or what failed; %L2: why</extracomment>
        <translation>%L1：%L2</translation>
    </message>
    <message>
        <source>%L1.</source>
        <translation>%L1。</translation>
    </message>
    <message>
        <source>expected %L1</source>
        <translation>应为 %L1</translation>
    </message>
    <message>
        <source>text</source>
        <translation>文本</translation>
    </message>
    <message>
        <source>nothing</source>
        <translation>空</translation>
    </message>
    <message>
        <source>user</source>
        <translation>用户</translation>
    </message>
    <message>
        <source>team</source>
        <translation>团队</translation>
    </message>
    <message>
        <source>No longer: %L1</source>
        <translation>已解除：%L1</translation>
    </message>
    <message>
        <source>not taken over: %L1</source>
        <translation>未导入：%L1</translation>
    </message>
    <message>
        <source>there is no data source with the uid &quot;%1&quot;: its rules %L2</source>
        <translation>没有 uid 为“%1”的数据源：其规则%L2</translation>
    </message>
    <message>
        <source>invalid alert: %L1</source>
        <translation>告警无效：%L1</translation>
    </message>
    <message>
        <source>The template of &quot;%1&quot; failed, so the built-in text is used (%L2).</source>
        <translation>“%1”的模板出错，因此使用内置文本（%L2）。</translation>
    </message>
    <message>
        <source>Results have been limited to %1 rows because %L2 was reached.</source>
        <translation>由于达到 %L2，结果已限制为 %1 行。</translation>
    </message>
    <message>
        <source>There are %1 %L2; the first %3 are read</source>
        <translation>%L2共有 %1 个；仅读取前 %3 个</translation>
    </message>
    <message>
        <source>links</source>
        <translation>链接</translation>
    </message>
    <message>
        <source>panels</source>
        <translation>面板</translation>
    </message>
    <message>
        <source>variables</source>
        <translation>变量</translation>
    </message>
    <message>
        <source>1 alert</source>
        <translation>1 个告警</translation>
    </message>
    <message>
        <source>The data source answered HTTP status %1: %2</source>
        <translation>数据源返回 HTTP 状态 %1：%2</translation>
    </message>
    <message>
        <source>The layout &quot;%1&quot; is not known; its panels are left out.</source>
        <translation>未知的布局“%1”；其面板已略去。</translation>
    </message>
    <message>
        <source>The element &quot;%1&quot; has a place in the layout, but does not exist.</source>
        <translation>元素“%1”在布局中有位置，但并不存在。</translation>
    </message>
    <message>
        <source>The element &quot;%1&quot; is placed too often.</source>
        <translation>元素“%1”被放置的次数过多。</translation>
    </message>
    <message>
        <source>The first %1 of %2 elements are shown.</source>
        <translation>仅显示 %2 个元素中的前 %1 个。</translation>
    </message>
    <message>
        <source>The first %1 of %2 connections are shown.</source>
        <translation>仅显示 %2 条连线中的前 %1 条。</translation>
    </message>
    <message>
        <source>The first %1 of %2 layers are shown.</source>
        <translation>仅显示 %2 个图层中的前 %1 个。</translation>
    </message>
    <message>
        <source>The first %1 of %2 places are shown.</source>
        <translation>仅显示 %2 个地点中的前 %1 个。</translation>
    </message>
    <message>
        <source>The first %1 of %2 nodes are shown.</source>
        <translation>仅显示 %2 个节点中的前 %1 个。</translation>
    </message>
    <message>
        <source>The first %1 of %2 edges are shown.</source>
        <translation>仅显示 %2 条边中的前 %1 条。</translation>
    </message>
    <message>
        <source>The first %1 of %2 points are shown.</source>
        <translation>仅显示 %2 个点中的前 %1 个。</translation>
    </message>
    <message>
        <source>last second</source>
        <translation>最近 1 秒</translation>
    </message>
    <message>
        <source>last minute</source>
        <translation>最近 1 分钟</translation>
    </message>
    <message>
        <source>last hour</source>
        <translation>最近 1 小时</translation>
    </message>
    <message>
        <source>last day</source>
        <translation>最近 1 天</translation>
    </message>
    <message>
        <source>last week</source>
        <translation>最近 1 周</translation>
    </message>
    <message>
        <source>last month</source>
        <translation>最近 1 个月</translation>
    </message>
    <message>
        <source>last year</source>
        <translation>最近 1 年</translation>
    </message>
    <message>
        <source>last %1 seconds</source>
        <translation>最近 %1 秒</translation>
    </message>
    <message>
        <source>last %1 minutes</source>
        <translation>最近 %1 分钟</translation>
    </message>
    <message>
        <source>last %1 hours</source>
        <translation>最近 %1 小时</translation>
    </message>
    <message>
        <source>last %1 days</source>
        <translation>最近 %1 天</translation>
    </message>
    <message>
        <source>last %1 weeks</source>
        <translation>最近 %1 周</translation>
    </message>
    <message>
        <source>last %1 months</source>
        <translation>最近 %1 个月</translation>
    </message>
    <message>
        <source>last %1 years</source>
        <translation>最近 %1 年</translation>
    </message>
    <message>
        <source>since now%1</source>
        <translation>自 now%1 起</translation>
    </message>
    <message>
        <source>until now%1</source>
        <translation>至 now%1</translation>
    </message>
    <message>
        <source>Addresses</source>
        <translation>地址</translation>
    </message>
    <message>
        <source>Class</source>
        <translation>类别</translation>
    </message>
    <message>
        <source>Client</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>Colour</source>
        <translation>颜色</translation>
    </message>
    <message>
        <source>Component</source>
        <translation>组件</translation>
    </message>
    <message>
        <source>Delivery</source>
        <translation>投递</translation>
    </message>
    <message>
        <source>Description</source>
        <translation>描述</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>详情</translation>
    </message>
    <message>
        <source>Devices</source>
        <translation>设备</translation>
    </message>
    <message>
        <source>Group</source>
        <translation>分组</translation>
    </message>
    <message>
        <source>Markup</source>
        <translation>标记格式</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>消息</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>密码</translation>
    </message>
    <message>
        <source>Priority</source>
        <translation>优先级</translation>
    </message>
    <message>
        <source>Recipient</source>
        <translation>接收者</translation>
    </message>
    <message>
        <source>Responders</source>
        <translation>响应人</translation>
    </message>
    <message>
        <source>Severity</source>
        <translation>严重程度</translation>
    </message>
    <message>
        <source>Source</source>
        <translation>来源</translation>
    </message>
    <message>
        <source>Subject</source>
        <translation>主题</translation>
    </message>
    <message>
        <source>Summary</source>
        <translation>摘要</translation>
    </message>
    <message>
        <source>Text</source>
        <translation>文本</translation>
    </message>
    <message>
        <source>Title</source>
        <translation>标题</translation>
    </message>
    <message>
        <source>Token</source>
        <translation>令牌</translation>
    </message>
    <message>
        <source>User</source>
        <translation>用户</translation>
    </message>
    <message>
        <source>CA certificate</source>
        <translation>CA 证书</translation>
    </message>
    <message>
        <source>API key</source>
        <translation>API 密钥</translation>
    </message>
    <message>
        <source>API token</source>
        <translation>API 令牌</translation>
    </message>
    <message>
        <source>API URL</source>
        <translation>API URL</translation>
    </message>
    <message>
        <source>HTTP method</source>
        <translation>HTTP 方法</translation>
    </message>
    <message>
        <source>template &quot;%1&quot;</source>
        <translation>模板“%1”</translation>
    </message>
    <message>
        <source>query %1</source>
        <translation>查询 %1</translation>
    </message>
    <message>
        <source>expression %1</source>
        <translation>表达式 %1</translation>
    </message>
    <message>
        <source>a series has %1 bytes of labels: at most %2 are accepted</source>
        <translation>某个序列的标签有 %1 字节：最多允许 %2 字节</translation>
    </message>
    <message>
        <source>there are two series with the labels %1</source>
        <translation>有两个标签同为 %1 的序列</translation>
    </message>
    <message>
        <source>condition %1</source>
        <translation>条件 %1</translation>
    </message>
    <message>
        <source>The state of the rule cannot be stored: %L1</source>
        <translation>无法存储规则的状态：%L1</translation>
    </message>
    <message>
        <source>%L1 (contact point %2)</source>
        <translation>%L1（联络点 %2）</translation>
    </message>
    <message>
        <source>contact points</source>
        <translation>联络点</translation>
    </message>
    <message>
        <source>expected a mapping, got text with a no-break space (U+00A0)</source>
        <translation>应为映射，实际为含不换行空格 (U+00A0) 的文本</translation>
    </message>
    <message>
        <source>expected a mapping</source>
        <translation>应为映射</translation>
    </message>
    <message>
        <source>the timing &quot;%1&quot; is missing or was refused, so this route notifies without it</source>
        <translation>时间表“%1”不存在或已被拒绝，因此此路由发送通知时不使用它</translation>
    </message>
    <message>
        <source>The OAuth2 server</source>
        <translation>OAuth2 服务器</translation>
    </message>
    <message>
        <source>The OAuth2 server returned status %1 without an access token: %2</source>
        <translation>OAuth2 服务器返回了状态码 %1，但没有访问令牌：%2</translation>
    </message>
    <message>
        <source>The OAuth2 server returned status %1 without an access token</source>
        <translation>OAuth2 服务器返回了状态码 %1，但没有访问令牌</translation>
    </message>
    <message>
        <source>the template of the URL must give at most 16 KiB that begin with http:// or https://</source>
        <translation>URL 模板的结果必须以 http:// 或 https:// 开头，且不超过 16 KiB</translation>
    </message>
    <message>
        <source>expected text, got %L1</source>
        <translation>应为文本，实际为 %L1</translation>
    </message>
    <message>
        <source>an id, a name or a username</source>
        <translation>id、name 或 username</translation>
    </message>
    <message>
        <source>a URL that begins with http://, https:// or socks5://</source>
        <translation>以 http://、https:// 或 socks5:// 开头的 URL</translation>
    </message>
    <message>
        <source>an address that begins with http:// or https://</source>
        <translation>以 http:// 或 https:// 开头的地址</translation>
    </message>
    <message>
        <source>expected an object of names and values</source>
        <translation>应为由名称和值组成的对象</translation>
    </message>
    <message>
        <source>expected a single value, got an object or a list</source>
        <translation>应为单个值，实际为对象或列表</translation>
    </message>
    <message>
        <source>an address such as https://example.org/hook</source>
        <translation>形如 https://example.org/hook 的地址</translation>
    </message>
    <message>
        <source>expected a fixed host and a / before the first template, because the integration has secrets</source>
        <translation>该集成含有机密，因此第一个模板之前应为固定的主机和 /</translation>
    </message>
    <message>
        <source>expected the credentials in place of [REDACTED]</source>
        <translation>应填写凭据，而不是 [REDACTED]</translation>
    </message>
    <message>
        <source>only administrators may set a proxy</source>
        <translation>只有管理员可以设置代理</translation>
    </message>
    <message>
        <source>invalid object specification: type: expected one of %1, got &quot;%2&quot;</source>
        <translation>内容无效：type：应为 %1 之一，实际为“%2”</translation>
    </message>
    <message>
        <source>Matchers from match_re</source>
        <translation>来自 match_re 的匹配条件</translation>
    </message>
    <message>
        <source>One label=regex a line. Alertmanager spells these differently in its group keys.</source>
        <translation>每行一个“标签=正则表达式”。Alertmanager 在分组键中对它们的写法不同。</translation>
    </message>
    <message>
        <source>Proxy URL</source>
        <translation>代理 URL</translation>
    </message>
    <message>
        <source>Only administrators may set a proxy.</source>
        <translation>只有管理员可以设置代理。</translation>
    </message>
    <message>
        <source>Hosts without proxy</source>
        <translation>不使用代理的主机</translation>
    </message>
    <message>
        <source>Proxy headers</source>
        <translation>代理请求头</translation>
    </message>
    <message>
        <source>Follow redirects</source>
        <translation>跟随重定向</translation>
    </message>
    <message>
        <source>Put the message into the embed</source>
        <translation>将消息放入嵌入内容</translation>
    </message>
    <message>
        <source>Hide the link button</source>
        <translation>隐藏链接按钮</translation>
    </message>
    <message>
        <source>Show the message as HTML</source>
        <translation>以 HTML 显示消息</translation>
    </message>
    <message>
        <source>Attach the image</source>
        <translation>附加图片</translation>
    </message>
    <message>
        <source>Escape values in HTML templates</source>
        <translation>转义 HTML 模板中的值</translation>
    </message>
    <message>
        <source>Payload format</source>
        <translation>消息体格式</translation>
    </message>
    <message>
        <source>OAuth2 token URL</source>
        <translation>OAuth2 令牌 URL</translation>
    </message>
    <message>
        <source>OAuth2 client ID</source>
        <translation>OAuth2 客户端 ID</translation>
    </message>
    <message>
        <source>OAuth2 client secret</source>
        <translation>OAuth2 客户端密钥</translation>
    </message>
    <message>
        <source>Separated by spaces or lines.</source>
        <translation>以空格或换行分隔。</translation>
    </message>
    <message>
        <source>OAuth2: accept any certificate</source>
        <translation>OAuth2：接受任何证书</translation>
    </message>
    <message>
        <source>OAuth2 client certificate</source>
        <translation>OAuth2 客户端证书</translation>
    </message>
    <message>
        <source>OAuth2 client key</source>
        <translation>OAuth2 客户端证书私钥</translation>
    </message>
    <message>
        <source>OAuth2 proxy URL</source>
        <translation>OAuth2 代理 URL</translation>
    </message>
    <message>
        <source>OAuth2 hosts without proxy</source>
        <translation>OAuth2 不使用代理的主机</translation>
    </message>
    <message>
        <source>OAuth2 proxy headers</source>
        <translation>OAuth2 代理请求头</translation>
    </message>
    <message>
        <source>OAuth2: use the proxy of the node</source>
        <translation>OAuth2：使用节点的代理</translation>
    </message>
    <message>
        <source>%1 integration: the setting &quot;%2&quot; is unknown and has no effect</source>
        <translation>%1 集成：设置“%2”未知，不起作用</translation>
    </message>
    <message>
        <source>expected a list, got %L1</source>
        <translation>应为列表，实际为 %L1</translation>
    </message>
    <message>
        <source>the regular expression &quot;%1&quot; is not valid in Grafana or Alertmanager; it runs on PCRE2, with a matching limit</source>
        <translation>正则表达式“%1”在 Grafana 和 Alertmanager 中无效；它将由 PCRE2 执行，并受匹配上限限制</translation>
    </message>
    <message>
        <source>the configuration is nested too deeply: at most 55 levels of policies and 110 levels of settings are accepted</source>
        <translation>配置嵌套过深：最多允许 55 层策略和 110 层设置</translation>
    </message>
    <message>
        <source>A matcher or mute timing could not be applied to an alert: %1</source>
        <translation>无法将匹配条件或时间表应用于告警：%1</translation>
    </message>
    <message>
        <source>Correct it. Until then it suppresses no notification.</source>
        <translation>请更正。在此之前，它不会抑制任何通知。</translation>
    </message>
    <message>
        <source>the stored matchers cannot be read</source>
        <translation>无法读取已存储的匹配条件</translation>
    </message>
    <message>
        <source>unknown field, expected times, weekdays, days_of_month, months, years or location</source>
        <translation>未知字段，应为 times、weekdays、days_of_month、months、years 或 location</translation>
    </message>
    <message>
        <source>a negative last day after a negative first day</source>
        <translation>负数的结束日（因为起始日为负数）</translation>
    </message>
    <message>
        <source>invalid object specification: time_intervals[%1]: %L2</source>
        <translation>内容无效：time_intervals[%1]：%L2</translation>
    </message>
    <message>
        <source>expected a number, got %L1</source>
        <translation>应为数字，实际为 %L1</translation>
    </message>
    <message>
        <source>upgrade or stop these nodes first: %1</source>
        <translation>请先升级或停止这些节点：%1</translation>
    </message>
    <message>
        <source>expected seconds since 1970, before the year 2262, got %1</source>
        <translation>应为自 1970 年起的秒数（早于 2262 年），实际为 %1</translation>
    </message>
    <message>
        <source>a time like &quot;%1&quot;</source>
        <translation>形如“%1”的时间</translation>
    </message>
    <message>
        <source>Base64 with the alphabet for URLs</source>
        <translation>使用 URL 字母表的 Base64</translation>
    </message>
    <message>
        <source>a URL with the parameter g0.expr</source>
        <translation>带有参数 g0.expr 的 URL</translation>
    </message>
    <message>
        <source>seconds or milliseconds since 1970</source>
        <translation>自 1970 年起的秒数或毫秒数</translation>
    </message>
    <message>
        <source>the item is not in the trash, or its uid is in use again</source>
        <translation>该项不在回收站中，或其 uid 已被再次使用</translation>
    </message>
    <message>
        <source>uid &quot;%1&quot; belongs to an item in the trash: expected another one</source>
        <translation>uid“%1”属于回收站中的某一项：应使用其他 uid</translation>
    </message>
    <message>
        <source>a string</source>
        <translation>字符串</translation>
    </message>
    <message>
        <source>a duration such as 15s</source>
        <translation>形如 15s 的时长</translation>
    </message>
    <message>
        <source>jsonData.%1 is not supported and has no effect</source>
        <translation>不支持 jsonData.%1，该设置不起作用</translation>
    </message>
    <message>
        <source>dashboard provider %1: the file %2</source>
        <translation>仪表板提供程序 %1：文件 %2</translation>
    </message>
    <message>
        <source>Correct the files. The log lists every item.</source>
        <translation>请更正这些文件。日志中列出了每个条目。</translation>
    </message>
    <message>
        <source>The variable&apos;s query: the result has no column &quot;%1&quot;</source>
        <translation>变量的查询：结果中没有列“%1”</translation>
    </message>
    <message>
        <source>Query %1: %2: expected %L3, got %L4</source>
        <translation>查询 %1：%2：应为 %L3，实际为 %L4</translation>
    </message>
    <message>
        <source>a metric such as count or avg</source>
        <translation>count 或 avg 之类的指标</translation>
    </message>
    <message>
        <source>_term, _count or the id of a metric</source>
        <translation>_term、_count 或某个指标的 id</translation>
    </message>
    <message>
        <source>a filter with one of = != &lt; &gt; =~ !~</source>
        <translation>使用 = != &lt; &gt; =~ !~ 之一的筛选条件</translation>
    </message>
    <message>
        <source>the name of a query</source>
        <translation>查询的名称</translation>
    </message>
    <message>
        <source>%1 needs two numbers</source>
        <translation>%1 需要两个数字</translation>
    </message>
    <message>
        <source>%1 needs a number</source>
        <translation>%1 需要一个数字</translation>
    </message>
    <message>
        <source>the name of a query or expression</source>
        <translation>查询或表达式的名称</translation>
    </message>
    <message>
        <source>a formula such as $A &gt; 1</source>
        <translation>形如 $A &gt; 1 的公式</translation>
    </message>
    <message>
        <source>a duration such as 10s</source>
        <translation>形如 10s 的时长</translation>
    </message>
    <message>
        <source>expected exactly one condition, got %1</source>
        <translation>应恰好有一个条件，实际为 %1</translation>
    </message>
    <message>
        <source>expected math, reduce, resample, threshold or classic_conditions</source>
        <translation>应为 math、reduce、resample、threshold 或 classic_conditions</translation>
    </message>
    <message>
        <source>SQL expressions are not supported</source>
        <translation>不支持 SQL 表达式</translation>
    </message>
    <message>
        <source>no expression command type in query: %L1</source>
        <translation>查询未指定表达式类型：%L1</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is not a recognized expression type: %L2</source>
        <translation>“%1”不是可识别的表达式类型：%L2</translation>
    </message>
    <message>
        <source>%1 series were dropped: no labels on the other side match</source>
        <translation>已丢弃 %1 个序列：另一侧没有匹配的标签</translation>
    </message>
    <message>
        <source>The table would have more than 20,000,000 cells: select fewer series or columns</source>
        <translation>表格将超过 20,000,000 个单元格：请减少所选的序列或列</translation>
    </message>
    <message>
        <source>InfluxDB returned only a part of the result, because of its max-row-limit.</source>
        <translation>受 max-row-limit 限制，InfluxDB 只返回了部分结果。</translation>
    </message>
    <message>
        <source>the name of a function</source>
        <translation>函数的名称</translation>
    </message>
    <message>
        <source>Data source &quot;%1&quot;: the query language SQL is not supported: expected InfluxQL or Flux</source>
        <translation>数据源“%1”：不支持查询语言 SQL：应为 InfluxQL 或 Flux</translation>
    </message>
    <message>
        <source>Only the first 5,000 lines are shown.</source>
        <translation>仅显示前 5,000 行。</translation>
    </message>
    <message>
        <source>The variable&apos;s query: expected type 0 (label names), or type 1 with a label</source>
        <translation>变量的查询：应为 type 0（标签名称），或带有标签的 type 1</translation>
    </message>
    <message>
        <source>Min step (interval) &quot;%1&quot; is not applied: expected a duration such as 1m.</source>
        <translation>未应用最小步长 (interval)“%1”：应为形如 1m 的时长。</translation>
    </message>
    <message>
        <source>connection refused, or no route to the host</source>
        <translation>连接被拒绝，或没有到主机的路由</translation>
    </message>
    <message>
        <source>TLS: the server does not offer it</source>
        <translation>TLS：服务器不提供</translation>
    </message>
    <message>
        <source>connection refused</source>
        <translation>连接被拒绝</translation>
    </message>
    <message>
        <source>unknown host: %L1</source>
        <translation>未知主机：%L1</translation>
    </message>
    <message>
        <source>CSV column &quot;%1&quot; is read as text, since its dates are ambiguous: expected dates such as 2024-05-31</source>
        <translation>CSV 列“%1”的日期有歧义，因此按文本读取：应为形如 2024-05-31 的日期</translation>
    </message>
    <message>
        <source>the first CSV row looks like a title: expected the names of the columns</source>
        <translation>CSV 的第一行像是标题：应为各列的名称</translation>
    </message>
    <message>
        <source>the CSV text has a double quote that is never closed</source>
        <translation>CSV 文本中有未闭合的双引号</translation>
    </message>
    <message>
        <source>folder &quot;%1&quot; would give more people access to &quot;%2&quot;: restore it to the top level, then move it</source>
        <translation>文件夹“%1”会让更多人能够访问“%2”：请先将其还原到顶层，再移动</translation>
    </message>
    <message>
        <source>a public link or library panel of &quot;%1&quot; was not restored: its uid or token is in use</source>
        <translation>“%1”的某个公开链接或库面板未还原：其 uid 或令牌已被使用</translation>
    </message>
    <message>
        <source>member of the organisation</source>
        <translation>组织成员</translation>
    </message>
    <message>
        <source>the mail server requires [smtp] user and password, or encryption</source>
        <translation>邮件服务器要求提供 [smtp] 的 user 和 password，或使用加密</translation>
    </message>
    <message>
        <source>the mail server refused the message</source>
        <translation>邮件服务器拒绝了该邮件</translation>
    </message>
    <message>
        <source>the mail server does not take the message now</source>
        <translation>邮件服务器暂时不接收该邮件</translation>
    </message>
    <message>
        <source>the mail server does not accept [smtp] user and password</source>
        <translation>邮件服务器不接受 [smtp] 的 user 和 password</translation>
    </message>
    <message>
        <source>no supported authentication mechanism</source>
        <translation>没有受支持的身份验证机制</translation>
    </message>
    <message>
        <source>unknown host</source>
        <translation>未知主机</translation>
    </message>
    <message>
        <source>no encrypted connection to the mail server</source>
        <translation>无法与邮件服务器建立加密连接</translation>
    </message>
    <message>
        <source>expected a URL that begins with http://, https:// or socks5://</source>
        <translation>应为以 http://、https:// 或 socks5:// 开头的 URL</translation>
    </message>
    <message>
        <source>regular expression: %L1</source>
        <translation>正则表达式：%L1</translation>
    </message>
    <message>
        <source>the end of the text</source>
        <translation>文本结尾</translation>
    </message>
    <message>
        <source>a comma or %1</source>
        <translation>逗号或 %1</translation>
    </message>
    <message>
        <source>a field name in double quotes</source>
        <translation>用双引号括起的字段名</translation>
    </message>
    <message>
        <source>a colon</source>
        <translation>冒号</translation>
    </message>
    <message>
        <source>a digit</source>
        <translation>一位数字</translation>
    </message>
    <message>
        <source>a number below 1.8e308</source>
        <translation>小于 1.8e308 的数字</translation>
    </message>
    <message>
        <source>a closing double quote, or an escaped control character</source>
        <translation>闭合的双引号或经过转义的控制字符</translation>
    </message>
    <message>
        <source>a valid escape sequence</source>
        <translation>有效的转义序列</translation>
    </message>
    <message>
        <source>text in UTF-8</source>
        <translation>UTF-8 文本</translation>
    </message>
    <message>
        <source>line %1, column %2: expected %L3</source>
        <translation>第 %1 行第 %2 列：应为 %L3</translation>
    </message>
    <message>
        <source>More than %1 MiB of memory are needed ([memory] request_limit_mb): use less data</source>
        <translation>所需内存超过 %1 MiB（[memory] request_limit_mb）：请减少数据量</translation>
    </message>
    <message>
        <source>The node has no memory left for this at present ([memory] node_limit_mb): try again</source>
        <translation>节点目前没有可用于此操作的内存（[memory] node_limit_mb）：请重试</translation>
    </message>
    <message>
        <source>the regular expression &quot;%1&quot; exceeds the matching limit: simplify it</source>
        <translation>正则表达式“%1”超出匹配上限：请将其简化</translation>
    </message>
    <message>
        <source>expected a time zone such as Europe/Berlin or UTC, got &quot;%1&quot;</source>
        <translation>应为形如 Europe/Berlin 或 UTC 的时区，实际为“%1”</translation>
    </message>
    <message>
        <source>%1 is &quot;%2&quot;, expected a calculation such as last, mean or max</source>
        <translation>%1 为“%2”，应为 last、mean 或 max 之类的计算</translation>
    </message>
    <message>
        <source>%1 is &quot;%2&quot;, expected one of %3</source>
        <translation>%1 为“%2”，应为 %3 之一</translation>
    </message>
    <message>
        <source>the joined strings would be longer than 64 MiB</source>
        <translation>连接后的字符串将超过 64 MiB</translation>
    </message>
    <message>
        <source>window.windowSize is %1, expected a number above 0</source>
        <translation>window.windowSize 为 %1，应为大于 0 的数字</translation>
    </message>
    <message>
        <source>%1 is &quot;%2&quot;, expected a number</source>
        <translation>%1 为“%2”，应为数字</translation>
    </message>
    <message>
        <source>no series has the label %1</source>
        <translation>没有序列带有标签 %1</translation>
    </message>
    <message>
        <source>too many rows are equal in the fields that all frames have</source>
        <translation>在所有数据帧共有的字段上，相同的行过多</translation>
    </message>
    <message>
        <source>An option is ignored: %L1.</source>
        <translation>已忽略一个选项：%L1。</translation>
    </message>
    <message>
        <source>The series cannot be joined: %L1</source>
        <translation>无法连接这些序列：%L1</translation>
    </message>
    <message>
        <source>The first %1 series are shown.</source>
        <translation>仅显示前 %1 个序列。</translation>
    </message>
    <message>
        <source>The values cannot be counted: %L1</source>
        <translation>无法统计这些值：%L1</translation>
    </message>
    <message>
        <source>contact point %1: %L2</source>
        <translation>联络点 %1：%L2</translation>
    </message>
    <message>
        <source>alert rule &quot;%1&quot; was not restored: %L2</source>
        <translation>告警规则“%1”未还原：%L2</translation>
    </message>
    <message>
        <source>No notification could be created: %L1</source>
        <translation>无法创建通知：%L1</translation>
    </message>
    <message>
        <source>the template of the URL failed: %L1</source>
        <translation>URL 的模板执行失败：%L1</translation>
    </message>
    <message>
        <source>Items of the provisioning files were not applied (%1): %L2</source>
        <translation>预配文件中有条目未应用（%1）：%L2</translation>
    </message>
    <message>
        <source>OAuth2 CA certificate</source>
        <translation>OAuth2 CA 证书</translation>
    </message>
    <message>
        <source>OAuth2 parameters</source>
        <translation>OAuth2 参数</translation>
    </message>
    <message>
        <source>OAuth2 scopes</source>
        <translation>OAuth2 权限范围</translation>
    </message>
    <message>
        <source>%L1 via proxy %2:%3</source>
        <translation>%L1（经代理 %2:%3）</translation>
    </message>
    <message>
        <source>unknown host of the proxy</source>
        <translation>代理的主机未知</translation>
    </message>
    <message>
        <source>no field is named &quot;%1&quot;</source>
        <translation>没有名为“%1”的字段</translation>
    </message>
    <message>
        <source>The annotations &quot;%1&quot; could not be loaded: %L2</source>
        <translation>无法加载标注“%1”：%L2</translation>
    </message>
    <message>
        <source>Some annotations could not be loaded.</source>
        <translation>部分标注无法加载。</translation>
    </message>
</context>
<context>
    <name>SettingOrigin</name>
    <message>
        <source>Default</source>
        <translation>默认</translation>
    </message>
    <message>
        <source>Command line</source>
        <translation>命令行</translation>
    </message>
    <message>
        <source>Variable %1</source>
        <translation>变量 %1</translation>
    </message>
    <message>
        <source>%1, line %2</source>
        <translation>%1，第 %2 行</translation>
    </message>
</context>
<context>
    <name>SettingRows</name>
    <message>
        <source>Differs. %1</source>
        <translation>不同。%1</translation>
    </message>
    <message>
        <source>Section</source>
        <translation>节</translation>
    </message>
    <message>
        <source>Setting</source>
        <translation>设置项</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>Origin</source>
        <translation>来源</translation>
    </message>
    <message>
        <source>Other nodes</source>
        <translation>其他节点</translation>
    </message>
</context>
<context>
    <name>SignIn</name>
    <message>
        <source>Too many failed tries. Wait some minutes, then sign in again.</source>
        <translation>失败次数过多。请等待几分钟后重新登录。</translation>
    </message>
    <message>
        <source>%1 cannot check who you are now. It is asked again.</source>
        <translation>%1 暂时无法验证您的身份，将自动重试。</translation>
    </message>
    <message>
        <source>User or password is wrong.</source>
        <translation>用户名或密码错误。</translation>
    </message>
    <message>
        <source>The token is not known, or has expired.</source>
        <translation>令牌无效或已过期。</translation>
    </message>
    <message>
        <source>The code was used before, or has expired. Make a new one.</source>
        <translation>登录码已被使用或已过期。请重新生成。</translation>
    </message>
    <message>
        <source>%1 answered in a way that this program does not know.</source>
        <translation>本程序无法识别 %1 的响应。</translation>
    </message>
</context>
<context>
    <name>SourceKinds</name>
    <message>
        <source>Address</source>
        <translation>地址</translation>
    </message>
    <message>
        <source>Timeout in seconds</source>
        <translation>超时（秒）</translation>
    </message>
    <message>
        <source>Basic authentication</source>
        <translation>基本认证</translation>
    </message>
    <message>
        <source>Its user</source>
        <translation>认证用户</translation>
    </message>
    <message>
        <source>Its password</source>
        <translation>认证密码</translation>
    </message>
    <message>
        <source>Name of a header</source>
        <translation>请求头名称</translation>
    </message>
    <message>
        <source>Value of the header</source>
        <translation>请求头的值</translation>
    </message>
    <message>
        <source>Trust any certificate</source>
        <translation>信任任何证书</translation>
    </message>
    <message>
        <source>Least step</source>
        <translation>最小步长</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>数据库</translation>
    </message>
    <message>
        <source>User</source>
        <translation>用户</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>密码</translation>
    </message>
    <message>
        <source>Query language</source>
        <translation>查询语言</translation>
    </message>
    <message>
        <source>Organisation</source>
        <translation>组织</translation>
    </message>
    <message>
        <source>Token</source>
        <translation>令牌</translation>
    </message>
    <message>
        <source>Indices</source>
        <translation>索引</translation>
    </message>
    <message>
        <source>Field of the time</source>
        <translation>时间字段</translation>
    </message>
    <message>
        <source>TLS mode</source>
        <translation>TLS 模式</translation>
    </message>
</context>
<context>
    <name>TemplateForm</name>
    <message>
        <source>Text</source>
        <translation>文本</translation>
    </message>
    <message>
        <source>With a sample alert</source>
        <translation>示例告警的效果</translation>
    </message>
</context>
<context>
    <name>Texts</name>
    <message>
        <source>%1 s</source>
        <translation>%1 秒</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1 分钟</translation>
    </message>
    <message>
        <source>%1 h %2 min</source>
        <translation>%1 小时 %2 分钟</translation>
    </message>
    <message>
        <source>%1 d %2 h</source>
        <translation>%1 天 %2 小时</translation>
    </message>
</context>
<context>
    <name>TimingForm</name>
    <message>
        <source>Times of day</source>
        <translation>每日时间</translation>
    </message>
    <message>
        <source>Any; or such as %1</source>
        <translation>不限；或例如 %1</translation>
    </message>
    <message>
        <source>Period %1</source>
        <translation>时段 %1</translation>
    </message>
    <message>
        <source>Days of the week</source>
        <translation>星期</translation>
    </message>
    <message>
        <source>Days of the month</source>
        <translation>每月日期</translation>
    </message>
    <message>
        <source>Months</source>
        <translation>月份</translation>
    </message>
    <message>
        <source>Years</source>
        <translation>年份</translation>
    </message>
    <message>
        <source>Time zone</source>
        <translation>时区</translation>
    </message>
    <message>
        <source>UTC; or such as %1</source>
        <translation>UTC；或例如 %1</translation>
    </message>
    <message>
        <source>Remove period %1</source>
        <translation>移除时段 %1</translation>
    </message>
    <message>
        <source>A timing holds during each of its periods. A period holds while all its fields do; an empty one always.</source>
        <translation>时间表在其每个时段内生效。时段在所有字段都满足时生效；空时段始终生效。</translation>
    </message>
    <message>
        <source>Add period</source>
        <translation>添加时段</translation>
    </message>
</context>
<context>
    <name>Unit</name>
    <message>
        <source>Misc</source>
        <translation>其他</translation>
    </message>
    <message>
        <source>Number</source>
        <translation>数字</translation>
    </message>
    <message>
        <source>Text</source>
        <translation>文本</translation>
    </message>
    <message>
        <source>Short</source>
        <translation>简写</translation>
    </message>
    <message>
        <source>Short, SI prefixes</source>
        <translation>简写，SI 词头</translation>
    </message>
    <message>
        <source>Percent (0–100)</source>
        <translation>百分比 (0–100)</translation>
    </message>
    <message>
        <source>Percent (0.0–1.0)</source>
        <translation>百分比 (0.0–1.0)</translation>
    </message>
    <message>
        <source>Humidity (%H)</source>
        <translation>湿度 (%H)</translation>
    </message>
    <message>
        <source>Decibel</source>
        <translation>分贝</translation>
    </message>
    <message>
        <source>Candela (cd)</source>
        <translation>坎德拉 (cd)</translation>
    </message>
    <message>
        <source>Hexadecimal (0x)</source>
        <translation>十六进制 (0x)</translation>
    </message>
    <message>
        <source>Hexadecimal</source>
        <translation>十六进制</translation>
    </message>
    <message>
        <source>Scientific</source>
        <translation>科学记数法</translation>
    </message>
    <message>
        <source>Grouped thousands</source>
        <translation>千位分隔</translation>
    </message>
    <message>
        <source>Pixels</source>
        <translation>像素</translation>
    </message>
    <message>
        <source>Acceleration</source>
        <translation>加速度</translation>
    </message>
    <message>
        <source>Metres/second²</source>
        <translation>米/秒²</translation>
    </message>
    <message>
        <source>Feet/second²</source>
        <translation>英尺/秒²</translation>
    </message>
    <message>
        <source>G</source>
        <translation>G</translation>
    </message>
    <message>
        <source>Angle</source>
        <translation>角度</translation>
    </message>
    <message>
        <source>Degrees (°)</source>
        <translation>度 (°)</translation>
    </message>
    <message>
        <source>Radians</source>
        <translation>弧度</translation>
    </message>
    <message>
        <source>Gradian</source>
        <translation>百分度</translation>
    </message>
    <message>
        <source>Minutes of arc</source>
        <translation>角分</translation>
    </message>
    <message>
        <source>Seconds of arc</source>
        <translation>角秒</translation>
    </message>
    <message>
        <source>Area</source>
        <translation>面积</translation>
    </message>
    <message>
        <source>Square metres (m²)</source>
        <translation>平方米 (m²)</translation>
    </message>
    <message>
        <source>Square feet (ft²)</source>
        <translation>平方英尺 (ft²)</translation>
    </message>
    <message>
        <source>Square miles (mi²)</source>
        <translation>平方英里 (mi²)</translation>
    </message>
    <message>
        <source>Acres (ac)</source>
        <translation>英亩 (ac)</translation>
    </message>
    <message>
        <source>Hectares (ha)</source>
        <translation>公顷 (ha)</translation>
    </message>
    <message>
        <source>Computation</source>
        <translation>算力</translation>
    </message>
    <message>
        <source>FLOP/s</source>
        <translation>FLOP/s</translation>
    </message>
    <message>
        <source>MFLOP/s</source>
        <translation>MFLOP/s</translation>
    </message>
    <message>
        <source>GFLOP/s</source>
        <translation>GFLOP/s</translation>
    </message>
    <message>
        <source>TFLOP/s</source>
        <translation>TFLOP/s</translation>
    </message>
    <message>
        <source>PFLOP/s</source>
        <translation>PFLOP/s</translation>
    </message>
    <message>
        <source>EFLOP/s</source>
        <translation>EFLOP/s</translation>
    </message>
    <message>
        <source>ZFLOP/s</source>
        <translation>ZFLOP/s</translation>
    </message>
    <message>
        <source>YFLOP/s</source>
        <translation>YFLOP/s</translation>
    </message>
    <message>
        <source>Concentration</source>
        <translation>浓度</translation>
    </message>
    <message>
        <source>Parts per million (ppm)</source>
        <translation>百万分率 (ppm)</translation>
    </message>
    <message>
        <source>Parts per billion (ppb)</source>
        <translation>十亿分率 (ppb)</translation>
    </message>
    <message>
        <source>Nanogram/cubic metre (ng/m³)</source>
        <translation>纳克/立方米 (ng/m³)</translation>
    </message>
    <message>
        <source>Nanogram/normal cubic metre (ng/Nm³)</source>
        <translation>纳克/标准立方米 (ng/Nm³)</translation>
    </message>
    <message>
        <source>Microgram/cubic metre (μg/m³)</source>
        <translation>微克/立方米 (μg/m³)</translation>
    </message>
    <message>
        <source>Microgram/normal cubic metre (μg/Nm³)</source>
        <translation>微克/标准立方米 (μg/Nm³)</translation>
    </message>
    <message>
        <source>Milligram/cubic metre (mg/m³)</source>
        <translation>毫克/立方米 (mg/m³)</translation>
    </message>
    <message>
        <source>Milligram/normal cubic metre (mg/Nm³)</source>
        <translation>毫克/标准立方米 (mg/Nm³)</translation>
    </message>
    <message>
        <source>Gram/cubic metre (g/m³)</source>
        <translation>克/立方米 (g/m³)</translation>
    </message>
    <message>
        <source>Gram/normal cubic metre (g/Nm³)</source>
        <translation>克/标准立方米 (g/Nm³)</translation>
    </message>
    <message>
        <source>Milligram/decilitre (mg/dL)</source>
        <translation>毫克/分升 (mg/dL)</translation>
    </message>
    <message>
        <source>Millimole/litre (mmol/L)</source>
        <translation>毫摩尔/升 (mmol/L)</translation>
    </message>
    <message>
        <source>Currency</source>
        <translation>货币</translation>
    </message>
    <message>
        <source>Dollar ($)</source>
        <translation>美元 ($)</translation>
    </message>
    <message>
        <source>Pound (£)</source>
        <translation>英镑 (£)</translation>
    </message>
    <message>
        <source>Euro (€)</source>
        <translation>欧元 (€)</translation>
    </message>
    <message>
        <source>Yen (¥)</source>
        <translation>日元 (¥)</translation>
    </message>
    <message>
        <source>Rouble (₽)</source>
        <translation>卢布 (₽)</translation>
    </message>
    <message>
        <source>Hryvnia (₴)</source>
        <translation>格里夫纳 (₴)</translation>
    </message>
    <message>
        <source>Real (R$)</source>
        <translation>雷亚尔 (R$)</translation>
    </message>
    <message>
        <source>Danish krone (kr)</source>
        <translation>丹麦克朗 (kr)</translation>
    </message>
    <message>
        <source>Icelandic króna (kr)</source>
        <translation>冰岛克朗 (kr)</translation>
    </message>
    <message>
        <source>Norwegian krone (kr)</source>
        <translation>挪威克朗 (kr)</translation>
    </message>
    <message>
        <source>Swedish krona (kr)</source>
        <translation>瑞典克朗 (kr)</translation>
    </message>
    <message>
        <source>Czech koruna (czk)</source>
        <translation>捷克克朗 (czk)</translation>
    </message>
    <message>
        <source>Swiss franc (CHF)</source>
        <translation>瑞士法郎 (CHF)</translation>
    </message>
    <message>
        <source>Polish złoty (PLN)</source>
        <translation>波兰兹罗提 (PLN)</translation>
    </message>
    <message>
        <source>Bitcoin (฿)</source>
        <translation>比特币 (฿)</translation>
    </message>
    <message>
        <source>Milli-bitcoin (mBTC)</source>
        <translation>毫比特币 (mBTC)</translation>
    </message>
    <message>
        <source>Micro-bitcoin (μBTC)</source>
        <translation>微比特币 (μBTC)</translation>
    </message>
    <message>
        <source>South African rand (R)</source>
        <translation>南非兰特 (R)</translation>
    </message>
    <message>
        <source>Indian rupee (₹)</source>
        <translation>印度卢比 (₹)</translation>
    </message>
    <message>
        <source>South Korean won (₩)</source>
        <translation>韩元 (₩)</translation>
    </message>
    <message>
        <source>Indonesian rupiah (Rp)</source>
        <translation>印度尼西亚盾 (Rp)</translation>
    </message>
    <message>
        <source>Philippine peso (PHP)</source>
        <translation>菲律宾比索 (PHP)</translation>
    </message>
    <message>
        <source>Vietnamese đồng (đ)</source>
        <translation>越南盾 (đ)</translation>
    </message>
    <message>
        <source>Turkish lira (₺)</source>
        <translation>土耳其里拉 (₺)</translation>
    </message>
    <message>
        <source>Malaysian ringgit (RM)</source>
        <translation>马来西亚林吉特 (RM)</translation>
    </message>
    <message>
        <source>CFP franc (XPF)</source>
        <translation>太平洋法郎 (XPF)</translation>
    </message>
    <message>
        <source>Bulgarian lev (BGN)</source>
        <translation>保加利亚列弗 (BGN)</translation>
    </message>
    <message>
        <source>Guaraní (₲)</source>
        <translation>瓜拉尼 (₲)</translation>
    </message>
    <message>
        <source>Uruguayan peso (UYU)</source>
        <translation>乌拉圭比索 (UYU)</translation>
    </message>
    <message>
        <source>New shekel (₪)</source>
        <translation>新谢克尔 (₪)</translation>
    </message>
    <message>
        <source>Data</source>
        <translation>数据量</translation>
    </message>
    <message>
        <source>Bytes (IEC)</source>
        <translation>字节 (IEC)</translation>
    </message>
    <message>
        <source>Bytes (SI)</source>
        <translation>字节 (SI)</translation>
    </message>
    <message>
        <source>Bits (IEC)</source>
        <translation>比特 (IEC)</translation>
    </message>
    <message>
        <source>Bits (SI)</source>
        <translation>比特 (SI)</translation>
    </message>
    <message>
        <source>Kibibytes</source>
        <translation>KiB</translation>
    </message>
    <message>
        <source>Kilobytes</source>
        <translation>千字节</translation>
    </message>
    <message>
        <source>Mebibytes</source>
        <translation>MiB</translation>
    </message>
    <message>
        <source>Megabytes</source>
        <translation>兆字节</translation>
    </message>
    <message>
        <source>Gibibytes</source>
        <translation>GiB</translation>
    </message>
    <message>
        <source>Gigabytes</source>
        <translation>吉字节</translation>
    </message>
    <message>
        <source>Tebibytes</source>
        <translation>TiB</translation>
    </message>
    <message>
        <source>Terabytes</source>
        <translation>太字节</translation>
    </message>
    <message>
        <source>Pebibytes</source>
        <translation>PiB</translation>
    </message>
    <message>
        <source>Petabytes</source>
        <translation>拍字节</translation>
    </message>
    <message>
        <source>Data rate</source>
        <translation>数据速率</translation>
    </message>
    <message>
        <source>Packets/s</source>
        <translation>数据包/秒</translation>
    </message>
    <message>
        <source>Bytes/s (IEC)</source>
        <translation>字节/秒 (IEC)</translation>
    </message>
    <message>
        <source>Bytes/s (SI)</source>
        <translation>字节/秒 (SI)</translation>
    </message>
    <message>
        <source>Bits/s (IEC)</source>
        <translation>比特/秒 (IEC)</translation>
    </message>
    <message>
        <source>Bits/s (SI)</source>
        <translation>比特/秒 (SI)</translation>
    </message>
    <message>
        <source>Kibibytes/s</source>
        <translation>KiB/秒</translation>
    </message>
    <message>
        <source>Kibibits/s</source>
        <translation>Kibit/秒</translation>
    </message>
    <message>
        <source>Kilobytes/s</source>
        <translation>千字节/秒</translation>
    </message>
    <message>
        <source>Kilobits/s</source>
        <translation>千比特/秒</translation>
    </message>
    <message>
        <source>Mebibytes/s</source>
        <translation>MiB/秒</translation>
    </message>
    <message>
        <source>Mebibits/s</source>
        <translation>Mibit/秒</translation>
    </message>
    <message>
        <source>Megabytes/s</source>
        <translation>兆字节/秒</translation>
    </message>
    <message>
        <source>Megabits/s</source>
        <translation>兆比特/秒</translation>
    </message>
    <message>
        <source>Gibibytes/s</source>
        <translation>GiB/秒</translation>
    </message>
    <message>
        <source>Gibibits/s</source>
        <translation>Gibit/秒</translation>
    </message>
    <message>
        <source>Gigabytes/s</source>
        <translation>吉字节/秒</translation>
    </message>
    <message>
        <source>Gigabits/s</source>
        <translation>吉比特/秒</translation>
    </message>
    <message>
        <source>Tebibytes/s</source>
        <translation>TiB/秒</translation>
    </message>
    <message>
        <source>Tebibits/s</source>
        <translation>Tibit/秒</translation>
    </message>
    <message>
        <source>Terabytes/s</source>
        <translation>太字节/秒</translation>
    </message>
    <message>
        <source>Terabits/s</source>
        <translation>太比特/秒</translation>
    </message>
    <message>
        <source>Pebibytes/s</source>
        <translation>PiB/秒</translation>
    </message>
    <message>
        <source>Pebibits/s</source>
        <translation>Pibit/秒</translation>
    </message>
    <message>
        <source>Petabytes/s</source>
        <translation>拍字节/秒</translation>
    </message>
    <message>
        <source>Petabits/s</source>
        <translation>拍比特/秒</translation>
    </message>
    <message>
        <source>Date and time</source>
        <translation>日期和时间</translation>
    </message>
    <message>
        <source>ISO</source>
        <translation>ISO</translation>
    </message>
    <message>
        <source>ISO, no date if today</source>
        <translation>ISO，当天不显示日期</translation>
    </message>
    <message>
        <source>US</source>
        <translation>美式</translation>
    </message>
    <message>
        <source>US, no date if today</source>
        <translation>美式，当天不显示日期</translation>
    </message>
    <message>
        <source>Local</source>
        <translation>本地格式</translation>
    </message>
    <message>
        <source>Local, no date if today</source>
        <translation>本地格式，当天不显示日期</translation>
    </message>
    <message>
        <source>Default</source>
        <translation>默认</translation>
    </message>
    <message>
        <source>From now</source>
        <translation>距今</translation>
    </message>
    <message>
        <source>Energy</source>
        <translation>能量</translation>
    </message>
    <message>
        <source>Watt (W)</source>
        <translation>瓦 (W)</translation>
    </message>
    <message>
        <source>Kilowatt (kW)</source>
        <translation>千瓦 (kW)</translation>
    </message>
    <message>
        <source>Megawatt (MW)</source>
        <translation>兆瓦 (MW)</translation>
    </message>
    <message>
        <source>Gigawatt (GW)</source>
        <translation>吉瓦 (GW)</translation>
    </message>
    <message>
        <source>Milliwatt (mW)</source>
        <translation>毫瓦 (mW)</translation>
    </message>
    <message>
        <source>Watt/square metre (W/m²)</source>
        <translation>瓦/平方米 (W/m²)</translation>
    </message>
    <message>
        <source>Volt-ampere (VA)</source>
        <translation>伏安 (VA)</translation>
    </message>
    <message>
        <source>Kilovolt-ampere (kVA)</source>
        <translation>千伏安 (kVA)</translation>
    </message>
    <message>
        <source>Volt-ampere reactive (VAr)</source>
        <translation>乏 (VAr)</translation>
    </message>
    <message>
        <source>Kilovolt-ampere reactive (kVAr)</source>
        <translation>千乏 (kVAr)</translation>
    </message>
    <message>
        <source>Watt-hour (Wh)</source>
        <translation>瓦时 (Wh)</translation>
    </message>
    <message>
        <source>Watt-hour/kilogram (Wh/kg)</source>
        <translation>瓦时/千克 (Wh/kg)</translation>
    </message>
    <message>
        <source>Kilowatt-hour (kWh)</source>
        <translation>千瓦时 (kWh)</translation>
    </message>
    <message>
        <source>Kilowatt-minute (kW-Min)</source>
        <translation>千瓦分 (kW-Min)</translation>
    </message>
    <message>
        <source>Megawatt-hour (MWh)</source>
        <translation>兆瓦时 (MWh)</translation>
    </message>
    <message>
        <source>Ampere-hour (Ah)</source>
        <translation>安时 (Ah)</translation>
    </message>
    <message>
        <source>Kiloampere-hour (kAh)</source>
        <translation>千安时 (kAh)</translation>
    </message>
    <message>
        <source>Milliampere-hour (mAh)</source>
        <translation>毫安时 (mAh)</translation>
    </message>
    <message>
        <source>Joule (J)</source>
        <translation>焦耳 (J)</translation>
    </message>
    <message>
        <source>Electronvolt (eV)</source>
        <translation>电子伏特 (eV)</translation>
    </message>
    <message>
        <source>Ampere (A)</source>
        <translation>安培 (A)</translation>
    </message>
    <message>
        <source>Kiloampere (kA)</source>
        <translation>千安 (kA)</translation>
    </message>
    <message>
        <source>Milliampere (mA)</source>
        <translation>毫安 (mA)</translation>
    </message>
    <message>
        <source>Volt (V)</source>
        <translation>伏特 (V)</translation>
    </message>
    <message>
        <source>Kilovolt (kV)</source>
        <translation>千伏 (kV)</translation>
    </message>
    <message>
        <source>Millivolt (mV)</source>
        <translation>毫伏 (mV)</translation>
    </message>
    <message>
        <source>Decibel-milliwatt (dBm)</source>
        <translation>分贝毫瓦 (dBm)</translation>
    </message>
    <message>
        <source>Milliohm (mΩ)</source>
        <translation>毫欧 (mΩ)</translation>
    </message>
    <message>
        <source>Ohm (Ω)</source>
        <translation>欧姆 (Ω)</translation>
    </message>
    <message>
        <source>Kilohm (kΩ)</source>
        <translation>千欧 (kΩ)</translation>
    </message>
    <message>
        <source>Megohm (MΩ)</source>
        <translation>兆欧 (MΩ)</translation>
    </message>
    <message>
        <source>Farad (F)</source>
        <translation>法拉 (F)</translation>
    </message>
    <message>
        <source>Microfarad (µF)</source>
        <translation>微法 (µF)</translation>
    </message>
    <message>
        <source>Nanofarad (nF)</source>
        <translation>纳法 (nF)</translation>
    </message>
    <message>
        <source>Picofarad (pF)</source>
        <translation>皮法 (pF)</translation>
    </message>
    <message>
        <source>Femtofarad (fF)</source>
        <translation>飞法 (fF)</translation>
    </message>
    <message>
        <source>Henry (H)</source>
        <translation>亨利 (H)</translation>
    </message>
    <message>
        <source>Millihenry (mH)</source>
        <translation>毫亨 (mH)</translation>
    </message>
    <message>
        <source>Microhenry (µH)</source>
        <translation>微亨 (µH)</translation>
    </message>
    <message>
        <source>Lumen (Lm)</source>
        <translation>流明 (Lm)</translation>
    </message>
    <message>
        <source>Flow</source>
        <translation>流量</translation>
    </message>
    <message>
        <source>Gallons/minute (gpm)</source>
        <translation>加仑/分钟 (gpm)</translation>
    </message>
    <message>
        <source>Cubic metres/second (cms)</source>
        <translation>立方米/秒 (cms)</translation>
    </message>
    <message>
        <source>Cubic feet/second (cfs)</source>
        <translation>立方英尺/秒 (cfs)</translation>
    </message>
    <message>
        <source>Cubic feet/minute (cfm)</source>
        <translation>立方英尺/分钟 (cfm)</translation>
    </message>
    <message>
        <source>Litres/hour</source>
        <translation>升/小时</translation>
    </message>
    <message>
        <source>Litres/minute (L/min)</source>
        <translation>升/分钟 (L/min)</translation>
    </message>
    <message>
        <source>Millilitres/minute (mL/min)</source>
        <translation>毫升/分钟 (mL/min)</translation>
    </message>
    <message>
        <source>Lux (lx)</source>
        <translation>勒克斯 (lx)</translation>
    </message>
    <message>
        <source>Force</source>
        <translation>力</translation>
    </message>
    <message>
        <source>Newton-metres (Nm)</source>
        <translation>牛顿米 (Nm)</translation>
    </message>
    <message>
        <source>Kilonewton-metres (kNm)</source>
        <translation>千牛米 (kNm)</translation>
    </message>
    <message>
        <source>Newtons (N)</source>
        <translation>牛顿 (N)</translation>
    </message>
    <message>
        <source>Kilonewtons (kN)</source>
        <translation>千牛 (kN)</translation>
    </message>
    <message>
        <source>Hash rate</source>
        <translation>哈希率</translation>
    </message>
    <message>
        <source>Hashes/s</source>
        <translation>哈希/秒</translation>
    </message>
    <message>
        <source>Kilohashes/s</source>
        <translation>千哈希/秒</translation>
    </message>
    <message>
        <source>Megahashes/s</source>
        <translation>兆哈希/秒</translation>
    </message>
    <message>
        <source>Gigahashes/s</source>
        <translation>吉哈希/秒</translation>
    </message>
    <message>
        <source>Terahashes/s</source>
        <translation>太哈希/秒</translation>
    </message>
    <message>
        <source>Petahashes/s</source>
        <translation>拍哈希/秒</translation>
    </message>
    <message>
        <source>Exahashes/s</source>
        <translation>艾哈希/秒</translation>
    </message>
    <message>
        <source>Mass</source>
        <translation>质量</translation>
    </message>
    <message>
        <source>Milligram (mg)</source>
        <translation>毫克 (mg)</translation>
    </message>
    <message>
        <source>Gram (g)</source>
        <translation>克 (g)</translation>
    </message>
    <message>
        <source>Pound (lb)</source>
        <translation>磅 (lb)</translation>
    </message>
    <message>
        <source>Kilogram (kg)</source>
        <translation>千克 (kg)</translation>
    </message>
    <message>
        <source>Tonne (t)</source>
        <translation>吨 (t)</translation>
    </message>
    <message>
        <source>Length</source>
        <translation>长度</translation>
    </message>
    <message>
        <source>Millimetre (mm)</source>
        <translation>毫米 (mm)</translation>
    </message>
    <message>
        <source>Inch (in)</source>
        <translation>英寸 (in)</translation>
    </message>
    <message>
        <source>Foot (ft)</source>
        <translation>英尺 (ft)</translation>
    </message>
    <message>
        <source>Metre (m)</source>
        <translation>米 (m)</translation>
    </message>
    <message>
        <source>Kilometre (km)</source>
        <translation>千米 (km)</translation>
    </message>
    <message>
        <source>Mile (mi)</source>
        <translation>英里 (mi)</translation>
    </message>
    <message>
        <source>Pressure</source>
        <translation>压强</translation>
    </message>
    <message>
        <source>Millibar</source>
        <translation>毫巴</translation>
    </message>
    <message>
        <source>Bar</source>
        <translation>巴</translation>
    </message>
    <message>
        <source>Kilobar</source>
        <translation>千巴</translation>
    </message>
    <message>
        <source>Pascal</source>
        <translation>帕斯卡</translation>
    </message>
    <message>
        <source>Hectopascal</source>
        <translation>百帕</translation>
    </message>
    <message>
        <source>Kilopascal</source>
        <translation>千帕</translation>
    </message>
    <message>
        <source>Inch of mercury</source>
        <translation>英寸汞柱</translation>
    </message>
    <message>
        <source>PSI</source>
        <translation>PSI</translation>
    </message>
    <message>
        <source>Radiation</source>
        <translation>辐射</translation>
    </message>
    <message>
        <source>Becquerel (Bq)</source>
        <translation>贝克勒尔 (Bq)</translation>
    </message>
    <message>
        <source>Curie (Ci)</source>
        <translation>居里 (Ci)</translation>
    </message>
    <message>
        <source>Gray (Gy)</source>
        <translation>戈瑞 (Gy)</translation>
    </message>
    <message>
        <source>Rad</source>
        <translation>拉德</translation>
    </message>
    <message>
        <source>Sievert (Sv)</source>
        <translation>希沃特 (Sv)</translation>
    </message>
    <message>
        <source>Millisievert (mSv)</source>
        <translation>毫希沃特 (mSv)</translation>
    </message>
    <message>
        <source>Microsievert (µSv)</source>
        <translation>微希沃特 (µSv)</translation>
    </message>
    <message>
        <source>Rem</source>
        <translation>雷姆</translation>
    </message>
    <message>
        <source>Exposure (C/kg)</source>
        <translation>照射量 (C/kg)</translation>
    </message>
    <message>
        <source>Roentgen (R)</source>
        <translation>伦琴 (R)</translation>
    </message>
    <message>
        <source>Sievert/hour (Sv/h)</source>
        <translation>希沃特/小时 (Sv/h)</translation>
    </message>
    <message>
        <source>Millisievert/hour (mSv/h)</source>
        <translation>毫希沃特/小时 (mSv/h)</translation>
    </message>
    <message>
        <source>Microsievert/hour (µSv/h)</source>
        <translation>微希沃特/小时 (µSv/h)</translation>
    </message>
    <message>
        <source>Rotation</source>
        <translation>转速</translation>
    </message>
    <message>
        <source>Revolutions/minute (rpm)</source>
        <translation>转/分钟 (rpm)</translation>
    </message>
    <message>
        <source>Hertz (Hz)</source>
        <translation>赫兹 (Hz)</translation>
    </message>
    <message>
        <source>Kilohertz (kHz)</source>
        <translation>千赫 (kHz)</translation>
    </message>
    <message>
        <source>Megahertz (MHz)</source>
        <translation>兆赫 (MHz)</translation>
    </message>
    <message>
        <source>Gigahertz (GHz)</source>
        <translation>吉赫 (GHz)</translation>
    </message>
    <message>
        <source>Radians/second (rad/s)</source>
        <translation>弧度/秒 (rad/s)</translation>
    </message>
    <message>
        <source>Degrees/second (°/s)</source>
        <translation>度/秒 (°/s)</translation>
    </message>
    <message>
        <source>Temperature</source>
        <translation>温度</translation>
    </message>
    <message>
        <source>Celsius (°C)</source>
        <translation>摄氏度 (°C)</translation>
    </message>
    <message>
        <source>Fahrenheit (°F)</source>
        <translation>华氏度 (°F)</translation>
    </message>
    <message>
        <source>Kelvin (K)</source>
        <translation>开尔文 (K)</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Hertz (1/s)</source>
        <translation>赫兹 (1/s)</translation>
    </message>
    <message>
        <source>Nanoseconds (ns)</source>
        <translation>纳秒 (ns)</translation>
    </message>
    <message>
        <source>Microseconds (µs)</source>
        <translation>微秒 (µs)</translation>
    </message>
    <message>
        <source>Microseconds (us)</source>
        <translation>微秒 (us)</translation>
    </message>
    <message>
        <source>Milliseconds (ms)</source>
        <translation>毫秒 (ms)</translation>
    </message>
    <message>
        <source>Seconds (s)</source>
        <translation>秒 (s)</translation>
    </message>
    <message>
        <source>Minutes (m)</source>
        <translation>分钟 (m)</translation>
    </message>
    <message>
        <source>Hours (h)</source>
        <translation>小时 (h)</translation>
    </message>
    <message>
        <source>Days (d)</source>
        <translation>天 (d)</translation>
    </message>
    <message>
        <source>Duration (ms)</source>
        <translation>时长 (ms)</translation>
    </message>
    <message>
        <source>Duration (s)</source>
        <translation>时长 (s)</translation>
    </message>
    <message>
        <source>Duration (hh:mm:ss)</source>
        <translation>时长 (hh:mm:ss)</translation>
    </message>
    <message>
        <source>Duration (d hh:mm:ss)</source>
        <translation>时长 (d hh:mm:ss)</translation>
    </message>
    <message>
        <source>Timeticks (s/100)</source>
        <translation>时间刻度 (s/100)</translation>
    </message>
    <message>
        <source>Clock (ms)</source>
        <translation>时钟 (ms)</translation>
    </message>
    <message>
        <source>Clock (s)</source>
        <translation>时钟 (s)</translation>
    </message>
    <message>
        <source>Throughput</source>
        <translation>吞吐量</translation>
    </message>
    <message>
        <source>Counts/s</source>
        <translation>次/秒</translation>
    </message>
    <message>
        <source>Operations/s</source>
        <translation>操作/秒</translation>
    </message>
    <message>
        <source>Requests/s</source>
        <translation>请求/秒</translation>
    </message>
    <message>
        <source>Reads/s</source>
        <translation>读取/秒</translation>
    </message>
    <message>
        <source>Writes/s</source>
        <translation>写入/秒</translation>
    </message>
    <message>
        <source>I/O operations/s</source>
        <translation>I/O 操作/秒</translation>
    </message>
    <message>
        <source>Events/s</source>
        <translation>事件/秒</translation>
    </message>
    <message>
        <source>Messages/s</source>
        <translation>消息/秒</translation>
    </message>
    <message>
        <source>Records/s</source>
        <translation>记录/秒</translation>
    </message>
    <message>
        <source>Rows/s</source>
        <translation>行/秒</translation>
    </message>
    <message>
        <source>Counts/min</source>
        <translation>次/分钟</translation>
    </message>
    <message>
        <source>Operations/min</source>
        <translation>操作/分钟</translation>
    </message>
    <message>
        <source>Requests/min</source>
        <translation>请求/分钟</translation>
    </message>
    <message>
        <source>Reads/min</source>
        <translation>读取/分钟</translation>
    </message>
    <message>
        <source>Writes/min</source>
        <translation>写入/分钟</translation>
    </message>
    <message>
        <source>Events/min</source>
        <translation>事件/分钟</translation>
    </message>
    <message>
        <source>Messages/min</source>
        <translation>消息/分钟</translation>
    </message>
    <message>
        <source>Records/min</source>
        <translation>记录/分钟</translation>
    </message>
    <message>
        <source>Rows/min</source>
        <translation>行/分钟</translation>
    </message>
    <message>
        <source>Velocity</source>
        <translation>速度</translation>
    </message>
    <message>
        <source>Metres/second (m/s)</source>
        <translation>米/秒 (m/s)</translation>
    </message>
    <message>
        <source>Kilometres/hour (km/h)</source>
        <translation>千米/小时 (km/h)</translation>
    </message>
    <message>
        <source>Miles/hour (mph)</source>
        <translation>英里/小时 (mph)</translation>
    </message>
    <message>
        <source>Knot (kn)</source>
        <translation>节 (kn)</translation>
    </message>
    <message>
        <source>Volume</source>
        <translation>体积</translation>
    </message>
    <message>
        <source>Millilitre (mL)</source>
        <translation>毫升 (mL)</translation>
    </message>
    <message>
        <source>Litre (L)</source>
        <translation>升 (L)</translation>
    </message>
    <message>
        <source>Cubic metre</source>
        <translation>立方米</translation>
    </message>
    <message>
        <source>Normal cubic metre</source>
        <translation>标准立方米</translation>
    </message>
    <message>
        <source>Cubic decimetre</source>
        <translation>立方分米</translation>
    </message>
    <message>
        <source>Gallon</source>
        <translation>加仑</translation>
    </message>
    <message>
        <source>Boolean</source>
        <translation>布尔值</translation>
    </message>
    <message>
        <source>True / False</source>
        <translation>真 / 假</translation>
    </message>
    <message>
        <source>Yes / No</source>
        <translation>是 / 否</translation>
    </message>
    <message>
        <source>On / Off</source>
        <translation>开 / 关</translation>
    </message>
    <message>
        <source>Centimetre (cm)</source>
        <translation>厘米 (cm)</translation>
    </message>
</context>
<context>
    <name>WholeFile</name>
    <message>
        <source>%1 cannot be written: %2</source>
        <translation>无法写入 %1：%2</translation>
    </message>
    <message>
        <source>%1 cannot be read: %2</source>
        <translation>无法读取 %1：%2</translation>
    </message>
    <message>
        <source>%1 is too long, expected at most 1 MiB.</source>
        <translation>%1 过长，应不超过 1 MiB。</translation>
    </message>
</context>
<context>
    <name>mdash::console::AccessForm</name>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>角色</translation>
    </message>
    <message>
        <source>Saving…</source>
        <translation>正在保存…</translation>
    </message>
</context>
<context>
    <name>mdash::console::AccessPage</name>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>This long list is read anew each %1, and after your own changes. The status line says how old it is.</source>
        <translation>此列表较长，每 %1 以及在您做出更改后重新读取。状态栏会显示数据的时间。</translation>
    </message>
    <message>
        <source>Read it now</source>
        <translation>立即读取</translation>
    </message>
    <message>
        <source>History</source>
        <translation>历史记录</translation>
    </message>
    <message>
        <source>The audit log has no change of it.</source>
        <translation>审计日志中没有相关变更。</translation>
    </message>
    <message>
        <source>Show in the audit log</source>
        <translation>在审计日志中显示</translation>
    </message>
</context>
<context>
    <name>mdash::console::AlertRuleDetail</name>
    <message>
        <source>Instances</source>
        <translation>实例</translation>
    </message>
    <message>
        <source>Each series that the rule finds is listed here.</source>
        <translation>此处列出规则找到的每个序列。</translation>
    </message>
    <message>
        <source>Who was told</source>
        <translation>通知了谁</translation>
    </message>
    <message>
        <source>Nothing fires, so there is nothing to tell.</source>
        <translation>没有告警触发，因此无需通知。</translation>
    </message>
    <message>
        <source>YAML</source>
        <translation>YAML</translation>
    </message>
    <message>
        <source>Query</source>
        <translation>查询</translation>
    </message>
    <message>
        <source>Choose one rule to see its instances.</source>
        <translation>选择一条规则以查看其实例。</translation>
    </message>
</context>
<context>
    <name>mdash::console::AlertRuleEditor</name>
    <message>
        <source>Save</source>
        <translation>保存</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>放弃</translation>
    </message>
    <message>
        <source>Definition</source>
        <translation>定义</translation>
    </message>
    <message>
        <source>Editing version %1 of %2</source>
        <translation>正在编辑 %2 的版本 %1</translation>
    </message>
    <message>
        <source>What you changed is not saved.</source>
        <translation>您的修改尚未保存。</translation>
    </message>
    <message>
        <source>Discard the changes</source>
        <translation>放弃修改</translation>
    </message>
    <message>
        <source>Line %1 is no JSON: %2</source>
        <translation>第 %1 行不是 JSON：%2</translation>
    </message>
    <message>
        <source>Save the rule %1</source>
        <translation>保存规则 %1</translation>
    </message>
    <message>
        <source>%1 saved version %2 at %3. It changed %4.</source>
        <translation>%1 于 %3 保存了版本 %2，修改了 %4。</translation>
    </message>
    <message>
        <source>Save over it</source>
        <translation>覆盖保存</translation>
    </message>
</context>
<context>
    <name>mdash::console::AlertRuleHistory</name>
    <message>
        <source>Time range</source>
        <translation>时间范围</translation>
    </message>
    <message>
        <source>All changes</source>
        <translation>全部变化</translation>
    </message>
    <message>
        <source>Last hour</source>
        <translation>最近 1 小时</translation>
    </message>
    <message>
        <source>Last 24 hours</source>
        <translation>最近 24 小时</translation>
    </message>
    <message>
        <source>Last 7 days</source>
        <translation>最近 7 天</translation>
    </message>
    <message>
        <source>History</source>
        <translation>历史记录</translation>
    </message>
    <message>
        <source>No instance has changed its state.</source>
        <translation>没有实例改变过状态。</translation>
    </message>
</context>
<context>
    <name>mdash::console::AlertRuleList</name>
    <message>
        <source>Alert rules</source>
        <translation>告警规则</translation>
    </message>
    <message>
        <source>No rule is found. New rules are made in the browser, under Alerting.</source>
        <translation>未找到规则。请在浏览器的“告警”中新建规则。</translation>
    </message>
</context>
<context>
    <name>mdash::console::AlertRuleSearch</name>
    <message>
        <source>Search titles, groups, folders and labels, such as disk team=db</source>
        <translation>搜索标题、分组、文件夹和标签，例如 disk team=db</translation>
    </message>
    <message>
        <source>Search</source>
        <translation>搜索</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>Any state</source>
        <translation>任意状态</translation>
    </message>
    <message>
        <source>Previous</source>
        <translation>上一页</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>下一页</translation>
    </message>
    <message>
        <source>%1–%2 of %3</source>
        <translation>第 %1–%2 项，共 %3 项</translation>
    </message>
    <message>
        <source>Grouping</source>
        <translation>分组方式</translation>
    </message>
    <message>
        <source>Not grouped</source>
        <translation>不分组</translation>
    </message>
    <message>
        <source>By folder and group</source>
        <translation>按文件夹和分组</translation>
    </message>
    <message>
        <source>By state</source>
        <translation>按状态</translation>
    </message>
    <message>
        <source>By data source</source>
        <translation>按数据源</translation>
    </message>
</context>
<context>
    <name>mdash::console::AlertRulesPage</name>
    <message>
        <source>Rules</source>
        <translation>规则</translation>
    </message>
    <message>
        <source>Alerting</source>
        <translation>告警</translation>
    </message>
    <message>
        <source>Silence…</source>
        <translation>静默…</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>暂停</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>继续</translation>
    </message>
    <message>
        <source>Edit</source>
        <translation>编辑</translation>
    </message>
    <message>
        <source>Delete…</source>
        <translation>删除…</translation>
    </message>
    <message>
        <source>Open dashboard</source>
        <translation>打开仪表板</translation>
    </message>
    <message>
        <source>Pause %1</source>
        <translation>暂停 %1</translation>
    </message>
    <message>
        <source>Resume %1</source>
        <translation>让 %1 恢复服务</translation>
    </message>
    <message>
        <source>You may not edit the rules of the folder %1.</source>
        <translation>您无权编辑文件夹 %1 中的规则。</translation>
    </message>
    <message>
        <source>Firing alerts that will end: %1.</source>
        <translation>将结束的告警：%1 个。</translation>
    </message>
    <message>
        <source>Move to the bin</source>
        <translation>移到回收站</translation>
    </message>
    <message>
        <source>Delete %1</source>
        <translation>删除 %1</translation>
    </message>
    <message>
        <source>Moved to the bin: %1.</source>
        <translation>已移到回收站：%1。</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>撤销</translation>
    </message>
    <message>
        <source>Restore %1</source>
        <translation>还原 %1</translation>
    </message>
    <message>
        <source>Copy labels</source>
        <translation>复制标签</translation>
    </message>
    <message>
        <source>Deleted rules are not evaluated, and stay in the bin for 30 days.</source>
        <translation>已删除的规则不再评估，并在回收站中保留 30 天。</translation>
    </message>
    <message>
        <source>Delete %1?</source>
        <translation>删除 %1？</translation>
    </message>
    <message>
        <source>New…</source>
        <translation>新建…</translation>
    </message>
</context>
<context>
    <name>mdash::console::AlertingNotice</name>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
</context>
<context>
    <name>mdash::console::AllNodesTab</name>
    <message>
        <source>All nodes</source>
        <translation>所有节点</translation>
    </message>
    <message>
        <source>Asked at its own address</source>
        <translation>按各自的地址询问</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>地址</translation>
    </message>
    <message>
        <source>Answer</source>
        <translation>响应</translation>
    </message>
    <message>
        <source>Calls itself</source>
        <translation>自报名称</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>数据库</translation>
    </message>
    <message>
        <source>Waits for</source>
        <translation>正在等待</translation>
    </message>
    <message>
        <source>Events behind by</source>
        <translation>事件滞后</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>Its view of the cluster</source>
        <translation>它所见的集群</translation>
    </message>
    <message>
        <source>Sees as ready</source>
        <translation>它认为就绪的节点</translation>
    </message>
    <message>
        <source>%1 after %2 ms</source>
        <translation>%1，用时 %2 ms</translation>
    </message>
    <message>
        <source>Ready</source>
        <translation>就绪</translation>
    </message>
    <message>
        <source>Not ready</source>
        <translation>未就绪</translation>
    </message>
    <message>
        <source>Reached</source>
        <translation>可达</translation>
    </message>
    <message>
        <source>Not reached</source>
        <translation>不可达</translation>
    </message>
    <message>
        <source>Refused with status %1</source>
        <translation>被拒绝，状态码 %1</translation>
    </message>
</context>
<context>
    <name>mdash::console::AuditFilterForm</name>
    <message>
        <source>&amp;Who</source>
        <translation>操作者(&amp;W)</translation>
    </message>
    <message>
        <source>Login</source>
        <translation>用户名</translation>
    </message>
    <message>
        <source>&amp;Kind</source>
        <translation>类型(&amp;K)</translation>
    </message>
    <message>
        <source>Uid, id or name</source>
        <translation>UID、ID 或名称</translation>
    </message>
    <message>
        <source>Fro&amp;m</source>
        <translation>从(&amp;M)</translation>
    </message>
    <message>
        <source>&amp;To</source>
        <translation>至(&amp;T)</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>Any result</source>
        <translation>任意结果</translation>
    </message>
    <message>
        <source>Ob&amp;ject</source>
        <translation>对象(&amp;J)</translation>
    </message>
</context>
<context>
    <name>mdash::console::AuditLogPage</name>
    <message>
        <source>Audit log</source>
        <translation>审计日志</translation>
    </message>
    <message>
        <source>System</source>
        <translation>系统</translation>
    </message>
    <message>
        <source>Filter the rows that are shown, such as reason:ticket</source>
        <translation>筛选显示的行，例如 原因:工单</translation>
    </message>
    <message>
        <source>No change matches. The fields above match whole values.</source>
        <translation>没有匹配的更改。上方的字段按完整值匹配。</translation>
    </message>
    <message>
        <source>All changes of this object</source>
        <translation>此对象的所有更改</translation>
    </message>
    <message>
        <source>Older ones</source>
        <translation>更早的</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>导出</translation>
    </message>
    <message>
        <source>Export the audit log as %1…</source>
        <translation>将审计日志导出为 %1…</translation>
    </message>
    <message>
        <source>Export the audit log</source>
        <translation>导出审计日志</translation>
    </message>
    <message>
        <source>Before and after</source>
        <translation>更改前后</translation>
    </message>
    <message>
        <source>Choose a change to see what it did.</source>
        <translation>选择一项更改以查看其内容。</translation>
    </message>
    <message>
        <source>No value changed, or none is kept for this kind of change.</source>
        <translation>没有值发生变化，或此类更改不保留值。</translation>
    </message>
    <message>
        <source>Export the audit log to %1</source>
        <translation>将审计日志导出到 %1</translation>
    </message>
</context>
<context>
    <name>mdash::console::Banner</name>
    <message>
        <source>This is production: type %1 to go on.</source>
        <translation>这是生产环境：请输入 %1 以继续。</translation>
    </message>
    <message>
        <source>The name of what is deleted</source>
        <translation>要删除的对象的名称</translation>
    </message>
    <message>
        <source>Copy details</source>
        <translation>复制详情</translation>
    </message>
</context>
<context>
    <name>mdash::console::BinPane</name>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Deleted at</source>
        <translation>删除时间</translation>
    </message>
    <message>
        <source>Was in</source>
        <translation>原位置</translation>
    </message>
    <message>
        <source>Bring back…</source>
        <translation>找回…</translation>
    </message>
    <message>
        <source>Bin</source>
        <translation>回收站</translation>
    </message>
    <message>
        <source>Close the bin</source>
        <translation>关闭回收站</translation>
    </message>
    <message>
        <source>Filter the bin</source>
        <translation>筛选回收站</translation>
    </message>
    <message>
        <source>Loading</source>
        <translation>正在加载</translation>
    </message>
    <message>
        <source>Deleted dashboards and folders stay here for 30 days.</source>
        <translation>已删除的仪表板和文件夹在此保留 30 天。</translation>
    </message>
    <message>
        <source>Top level</source>
        <translation>顶层</translation>
    </message>
    <message>
        <source>Bring back %1?</source>
        <translation>找回 %1？</translation>
    </message>
    <message>
        <source>Bring back</source>
        <translation>找回</translation>
    </message>
    <message>
        <source>%1 is not in the bin.</source>
        <translation>%1 不在回收站中。</translation>
    </message>
    <message>
        <source>Permissions, versions, annotations and stars are restored too.</source>
        <translation>权限、版本、标注和收藏也会一并还原。</translation>
    </message>
    <message>
        <source>Public links that come back: %1.</source>
        <translation>将还原的公开链接：%1。</translation>
    </message>
    <message>
        <source>Alert rules that come back: %1.</source>
        <translation>将还原的告警规则：%1。</translation>
    </message>
</context>
<context>
    <name>mdash::console::BrowserSignIn</name>
    <message>
        <source>No answer came from the browser. Try again; nodes of older releases have no such page.</source>
        <translation>浏览器没有应答。请重试；旧版本的节点没有此页面。</translation>
    </message>
    <message>
        <source>No port of this machine is free for the browser&apos;s answer: %1</source>
        <translation>本机没有可用于接收浏览器应答的端口：%1</translation>
    </message>
    <message>
        <source>The console does not wait for this answer. Begin again there.</source>
        <translation>控制台并未等待此应答。请在控制台中重新开始。</translation>
    </message>
    <message>
        <source>The console has your answer. You can close this page.</source>
        <translation>控制台已收到您的应答。您可以关闭此页面。</translation>
    </message>
    <message>
        <source>Signing in was refused in the browser.</source>
        <translation>登录已在浏览器中被拒绝。</translation>
    </message>
</context>
<context>
    <name>mdash::console::ChangePlan</name>
    <message>
        <source>Concerns</source>
        <translation>对象</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>更改</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Apply %1 changes</source>
        <translation>执行 %1 项更改</translation>
    </message>
    <message>
        <source>What depends on it is not known: %1</source>
        <translation>无法得知哪些内容依赖它：%1</translation>
    </message>
    <message>
        <source>Planned</source>
        <translation>已计划</translation>
    </message>
    <message>
        <source>Waits</source>
        <translation>等待中</translation>
    </message>
    <message>
        <source>Running</source>
        <translation>运行中</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>完成</translation>
    </message>
    <message>
        <source>%1: %2. %3</source>
        <translation>%1：%2。%3</translation>
    </message>
    <message>
        <source>Further deletions in the plan: %1.</source>
        <translation>计划中的其他删除项：%1。</translation>
    </message>
</context>
<context>
    <name>mdash::console::Chart</name>
    <message>
        <source>Lines</source>
        <translation>线条</translation>
    </message>
    <message>
        <source>Save the chart</source>
        <translation>保存图表</translation>
    </message>
    <message>
        <source>Reset zoom</source>
        <translation>重置缩放</translation>
    </message>
    <message>
        <source>Show as a table</source>
        <translation>显示为表格</translation>
    </message>
    <message>
        <source>Save as %1…</source>
        <translation>另存为 %1…</translation>
    </message>
    <message>
        <source>Chart from %1 to %2.</source>
        <translation>从 %1 到 %2 的图表。</translation>
    </message>
    <message>
        <source>%1: lowest %2, highest %3, last %4.</source>
        <translation>%1：最低 %2，最高 %3，最新 %4。</translation>
    </message>
    <message>
        <source>Further lines: %1.</source>
        <translation>其他线条：%1。</translation>
    </message>
</context>
<context>
    <name>mdash::console::ChartCursor</name>
    <message>
        <source>Values of the chart</source>
        <translation>图表的值</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>及另外 %1 个</translation>
    </message>
</context>
<context>
    <name>mdash::console::ClientLog</name>
    <message>
        <source>Done</source>
        <translation>完成</translation>
    </message>
    <message>
        <source>Looking for a node.</source>
        <translation>正在查找节点。</translation>
    </message>
    <message>
        <source>Unknown certificate.</source>
        <translation>未知证书。</translation>
    </message>
    <message>
        <source>Not signed in.</source>
        <translation>登录失败。</translation>
    </message>
    <message>
        <source>Connected to %1.</source>
        <translation>已连接到 %1。</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Event</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>Request</source>
        <translation>请求</translation>
    </message>
</context>
<context>
    <name>mdash::console::ClusterBar</name>
    <message>
        <source>Cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>All clusters</source>
        <translation>所有集群</translation>
    </message>
    <message>
        <source>Which node answers</source>
        <translation>由哪个节点响应</translation>
    </message>
    <message>
        <source>Any node that is ready</source>
        <translation>任一就绪的节点</translation>
    </message>
    <message>
        <source>Only %1</source>
        <translation>仅 %1</translation>
    </message>
    <message>
        <source>No node</source>
        <translation>无节点</translation>
    </message>
    <message>
        <source>Read-only</source>
        <translation>只读</translation>
    </message>
    <message>
        <source>Close writing</source>
        <translation>关闭写入</translation>
    </message>
    <message>
        <source>Open writing…</source>
        <translation>开启写入…</translation>
    </message>
    <message>
        <source>How often the page asks</source>
        <translation>页面刷新频率</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 秒</translation>
    </message>
    <message>
        <source>Search or run…   %1</source>
        <translation>搜索或运行…   %1</translation>
    </message>
</context>
<context>
    <name>mdash::console::ClusterClient</name>
    <message>
        <source>%1 answered with status %2.</source>
        <translation>%1 返回了状态码 %2。</translation>
    </message>
    <message>
        <source>Another cluster was opened.</source>
        <translation>已打开另一个集群。</translation>
    </message>
    <message>
        <source>%1 is not ready, and no other node is.</source>
        <translation>%1 未就绪，其他节点也都未就绪。</translation>
    </message>
    <message>
        <source>The session has ended. Sign in again; what you typed stays.</source>
        <translation>会话已结束。请重新登录；您输入的内容会保留。</translation>
    </message>
    <message>
        <source>Sign in first.</source>
        <translation>请先登录。</translation>
    </message>
    <message>
        <source>Nobody knows whether it was done: look before you try again.</source>
        <translation>无法确定操作是否已完成：重试之前请先检查。</translation>
    </message>
</context>
<context>
    <name>mdash::console::ClusterMap</name>
    <message>
        <source>%1, you are here</source>
        <translation>%1，当前所在</translation>
    </message>
    <message>
        <source>answers in %1 ms</source>
        <translation>响应用时 %1 ms</translation>
    </message>
</context>
<context>
    <name>mdash::console::ClusterNews</name>
    <message>
        <source>%1 runs %2, and this program is %3. What one of them does not know is left out.</source>
        <translation>%1 的版本是 %2，本程序是 %3。任何一方不支持的内容都将被略去。</translation>
    </message>
</context>
<context>
    <name>mdash::console::ClusterSummary</name>
    <message>
        <source>No rules</source>
        <translation>没有规则</translation>
    </message>
    <message>
        <source>%1 firing, %2 pending, %3 failing, %4 normal</source>
        <translation>%1 条告警中，%2 条待触发，%3 条出错，%4 条正常</translation>
    </message>
    <message>
        <source>Licence</source>
        <translation>许可证</translation>
    </message>
    <message>
        <source>Rules</source>
        <translation>规则</translation>
    </message>
    <message>
        <source>Sessions</source>
        <translation>会话</translation>
    </message>
    <message>
        <source>Not known</source>
        <translation>未知</translation>
    </message>
</context>
<context>
    <name>mdash::console::ClustersWindow</name>
    <message>
        <source>Clusters – Metrics Dashboard Console</source>
        <translation>集群 – Metrics Dashboard Console</translation>
    </message>
    <message>
        <source>Clusters</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>Your clusters will be listed here. Name one at the right, or import a file of profiles.</source>
        <translation>您的集群将列在这里。请在右侧填写一个，或导入配置文件。</translation>
    </message>
    <message>
        <source>New</source>
        <translation>新增</translation>
    </message>
    <message>
        <source>Re&amp;move…</source>
        <translation>移除(&amp;M)…</translation>
    </message>
    <message>
        <source>&amp;Import…</source>
        <translation>导入(&amp;I)…</translation>
    </message>
    <message>
        <source>Import profiles</source>
        <translation>导入配置</translation>
    </message>
    <message>
        <source>Profiles (*.json)</source>
        <translation>配置 (*.json)</translation>
    </message>
    <message>
        <source>E&amp;xport…</source>
        <translation>导出(&amp;X)…</translation>
    </message>
    <message>
        <source>Export profiles</source>
        <translation>导出配置</translation>
    </message>
    <message>
        <source>Steps of the test</source>
        <translation>测试步骤</translation>
    </message>
    <message>
        <source>A test tries name, connection, TLS, signing in, version and role, one after the other.</source>
        <translation>测试会依次检查名称、连接、TLS、登录、版本和角色。</translation>
    </message>
    <message>
        <source>&amp;Test</source>
        <translation>测试(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>保存(&amp;S)</translation>
    </message>
    <message>
        <source>Saved.</source>
        <translation>已保存。</translation>
    </message>
    <message>
        <source>A window that is open keeps its settings until you close it.</source>
        <translation>已打开的窗口在关闭前仍沿用原设置。</translation>
    </message>
    <message>
        <source>Save and &amp;open</source>
        <translation>保存并打开(&amp;O)</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>This desktop has no tray.</source>
        <translation>此桌面没有系统托盘。</translation>
    </message>
    <message>
        <source>Clusters are watched while a window is open, and trouble is said here.</source>
        <translation>有窗口打开时会监视集群，故障将在此处提示。</translation>
    </message>
    <message>
        <source>What you typed here is not saved yet.</source>
        <translation>您在此输入的内容尚未保存。</translation>
    </message>
    <message>
        <source>Testing…</source>
        <translation>正在测试…</translation>
    </message>
    <message>
        <source>No step failed.</source>
        <translation>没有步骤失败。</translation>
    </message>
    <message>
        <source>%1 failed.</source>
        <translation>%1失败。</translation>
    </message>
    <message>
        <source>Remove the profile %1? The cluster itself stays as it is.</source>
        <translation>移除配置 %1？集群本身保持不变。</translation>
    </message>
    <message>
        <source>Remove it</source>
        <translation>移除</translation>
    </message>
    <message>
        <source>Left out, since you have profiles of these names: %1</source>
        <translation>已跳过，因为已有同名配置：%1</translation>
    </message>
    <message>
        <source>Imported: %1.</source>
        <translation>已导入：%1。</translation>
    </message>
    <message>
        <source>Exported.</source>
        <translation>已导出。</translation>
    </message>
    <message>
        <source>%1 holds no password, token or key.</source>
        <translation>%1 不含密码、令牌或密钥。</translation>
    </message>
</context>
<context>
    <name>mdash::console::CommandPalette</name>
    <message>
        <source>What was found</source>
        <translation>搜索结果</translation>
    </message>
    <message>
        <source>Nothing matches.</source>
        <translation>没有匹配项。</translation>
    </message>
</context>
<context>
    <name>mdash::console::ConfigurationTab</name>
    <message>
        <source>Setting</source>
        <translation>设置项</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>Origin</source>
        <translation>来源</translation>
    </message>
    <message>
        <source>Differs at</source>
        <translation>取值不同的节点</translation>
    </message>
    <message>
        <source>Only differences</source>
        <translation>仅显示差异</translation>
    </message>
    <message>
        <source>Only what is set</source>
        <translation>仅显示已设置项</translation>
    </message>
    <message>
        <source>Filter the settings</source>
        <translation>筛选设置</translation>
    </message>
    <message>
        <source>Configuration</source>
        <translation>配置</translation>
    </message>
    <message>
        <source>No setting matches.</source>
        <translation>没有匹配的设置。</translation>
    </message>
</context>
<context>
    <name>mdash::console::ConnectPanel</name>
    <message>
        <source>Sign in</source>
        <translation>登录</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>密码</translation>
    </message>
    <message>
        <source>Token of a service account</source>
        <translation>服务账号的令牌</translation>
    </message>
    <message>
        <source>One-time code</source>
        <translation>一次性登录码</translation>
    </message>
    <message>
        <source>Sign in &amp;with</source>
        <translation>登录方式(&amp;W)</translation>
    </message>
    <message>
        <source>&amp;Password</source>
        <translation>密码(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Token</source>
        <translation>令牌(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Code</source>
        <translation>登录码(&amp;C)</translation>
    </message>
    <message>
        <source>Signing in…</source>
        <translation>正在登录…</translation>
    </message>
    <message>
        <source>Another certificate.</source>
        <translation>证书已变更。</translation>
    </message>
    <message>
        <source>Unknown certificate.</source>
        <translation>未知证书。</translation>
    </message>
    <message>
        <source>%1 showed another one before. Go on only if you know why it changed.</source>
        <translation>%1 之前提供的是另一份证书。只有清楚变更原因时才可继续。</translation>
    </message>
    <message>
        <source>Nobody vouches for %1. Compare the fingerprint with the one on its machine.</source>
        <translation>%1 的证书不受信任。请与其主机上的证书指纹核对。</translation>
    </message>
    <message>
        <source>Trust it</source>
        <translation>信任此证书</translation>
    </message>
    <message>
        <source>Retry now</source>
        <translation>立即重试</translation>
    </message>
    <message>
        <source>&amp;Keep it in the keychain</source>
        <translation>保存到密钥环(&amp;K)</translation>
    </message>
    <message>
        <source>Use&amp;r</source>
        <translation>用户(&amp;R)</translation>
    </message>
    <message>
        <source>Browser</source>
        <translation>浏览器</translation>
    </message>
    <message>
        <source>Allow it in the browser within 5 minutes, at %1</source>
        <translation>请在 5 分钟内于浏览器中允许，地址为 %1</translation>
    </message>
    <message>
        <source>No browser was found. Open this on this machine within 5 minutes: %1</source>
        <translation>未找到浏览器。请在 5 分钟内在本机打开：%1</translation>
    </message>
    <message>
        <source>Open the browser</source>
        <translation>打开浏览器</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
</context>
<context>
    <name>mdash::console::ConnectionBanner</name>
    <message>
        <source>Looking for a node.</source>
        <translation>正在查找节点。</translation>
    </message>
    <message>
        <source>Retry now</source>
        <translation>立即重试</translation>
    </message>
    <message>
        <source>Another version.</source>
        <translation>版本不同。</translation>
    </message>
</context>
<context>
    <name>mdash::console::ConnectionTest</name>
    <message>
        <source>Files</source>
        <translation>文件</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>The name %1 is not known. Check its spelling, and your VPN.</source>
        <translation>无法解析名称 %1。请检查拼写和 VPN。</translation>
    </message>
    <message>
        <source>Connection</source>
        <translation>连接</translation>
    </message>
    <message>
        <source>Port %1 is open.</source>
        <translation>端口 %1 已开放。</translation>
    </message>
    <message>
        <source>Port %1: %2. Does the node run, and does a firewall let you through?</source>
        <translation>端口 %1：%2。节点是否在运行，防火墙是否放行？</translation>
    </message>
    <message>
        <source>no answer within 3 s</source>
        <translation>3 秒内无应答</translation>
    </message>
    <message>
        <source>TLS</source>
        <translation>TLS</translation>
    </message>
    <message>
        <source>%1. Name its authority, or open the cluster to compare and trust it.</source>
        <translation>%1。请指定其证书颁发机构，或打开集群以比对并信任它。</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>%1 Does it want a client certificate, or plain http?</source>
        <translation>%1 它是否需要客户端证书，或应使用普通 http？</translation>
    </message>
    <message>
        <source>%1 Does it want https?</source>
        <translation>%1 它是否需要 https？</translation>
    </message>
    <message>
        <source>The certificate is trusted.</source>
        <translation>证书受信任。</translation>
    </message>
    <message>
        <source>None: the password travels as it is.</source>
        <translation>无：密码以明文传输。</translation>
    </message>
    <message>
        <source>The answer has status %1, and is not from a node of Metrics Dashboard.</source>
        <translation>应答状态为 %1，并非来自 Metrics Dashboard 的节点。</translation>
    </message>
    <message>
        <source>%1 is ready.</source>
        <translation>%1 已就绪。</translation>
    </message>
    <message>
        <source>%1 is not ready: it starts, drains, or lacks its database.</source>
        <translation>%1 未就绪：正在启动、正在排空或缺少数据库。</translation>
    </message>
    <message>
        <source>Sign in</source>
        <translation>登录</translation>
    </message>
    <message>
        <source>Not tried: type the password or the token.</source>
        <translation>未尝试：请输入密码或令牌。</translation>
    </message>
    <message>
        <source>Accepted.</source>
        <translation>已接受。</translation>
    </message>
    <message>
        <source>The node does not tell you.</source>
        <translation>节点未向您提供此信息。</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>版本</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>角色</translation>
    </message>
    <message>
        <source>Server administrator.</source>
        <translation>服务器管理员。</translation>
    </message>
    <message>
        <source>No server administrator: some pages will be closed.</source>
        <translation>不是服务器管理员：部分页面将无法访问。</translation>
    </message>
</context>
<context>
    <name>mdash::console::ContactPointsPage</name>
    <message>
        <source>Contact points</source>
        <translation>联络点</translation>
    </message>
    <message>
        <source>Alerting</source>
        <translation>告警</translation>
    </message>
    <message>
        <source>Contact point</source>
        <translation>联络点</translation>
    </message>
    <message>
        <source>Integration</source>
        <translation>集成</translation>
    </message>
    <message>
        <source>In a policy</source>
        <translation>用于策略</translation>
    </message>
    <message>
        <source>Origin</source>
        <translation>来源</translation>
    </message>
    <message>
        <source>Last message</source>
        <translation>最近的消息</translation>
    </message>
    <message>
        <source>Duration</source>
        <translation>时长</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>Filter, such as type:webhook -result:delivered</source>
        <translation>筛选，例如 type:webhook -result:已送达</translation>
    </message>
    <message>
        <source>Test</source>
        <translation>测试</translation>
    </message>
    <message>
        <source>Test from each node</source>
        <translation>从每个节点测试</translation>
    </message>
    <message>
        <source>Results of the test</source>
        <translation>测试结果</translation>
    </message>
    <message>
        <source>Yes</source>
        <translation>是</translation>
    </message>
    <message>
        <source>No</source>
        <translation>否</translation>
    </message>
    <message>
        <source>Tells nobody</source>
        <translation>不通知任何人</translation>
    </message>
    <message>
        <source>Delivered</source>
        <translation>已送达</translation>
    </message>
    <message>
        <source>Nothing sent yet</source>
        <translation>尚未发送</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Text</source>
        <translation>文本</translation>
    </message>
    <message>
        <source>No contact point is found. New makes one.</source>
        <translation>未找到联络点。可用“新建”创建。</translation>
    </message>
    <message>
        <source>Templates</source>
        <translation>模板</translation>
    </message>
    <message>
        <source>There is no template. Templates define texts that the settings of integrations can call.</source>
        <translation>没有模板。模板定义的文本可在集成的设置中调用。</translation>
    </message>
    <message>
        <source>New contact point</source>
        <translation>新建联络点</translation>
    </message>
    <message>
        <source>Edit the contact point</source>
        <translation>编辑联络点</translation>
    </message>
    <message>
        <source>Delete the contact point…</source>
        <translation>删除联络点…</translation>
    </message>
    <message>
        <source>New template</source>
        <translation>新建模板</translation>
    </message>
    <message>
        <source>Edit the template</source>
        <translation>编辑模板</translation>
    </message>
    <message>
        <source>Delete the template…</source>
        <translation>删除模板…</translation>
    </message>
</context>
<context>
    <name>mdash::console::DashboardDetail</name>
    <message>
        <source>Permissions</source>
        <translation>权限</translation>
    </message>
    <message>
        <source>Dashboard</source>
        <translation>仪表板</translation>
    </message>
    <message>
        <source>Preview</source>
        <translation>预览</translation>
    </message>
    <message>
        <source>JSON</source>
        <translation>JSON</translation>
    </message>
    <message>
        <source>Versions</source>
        <translation>版本</translation>
    </message>
    <message>
        <source>Version %1</source>
        <translation>版本 %1</translation>
    </message>
    <message>
        <source>schema %1</source>
        <translation>架构 %1</translation>
    </message>
    <message>
        <source>provisioned from %1</source>
        <translation>预配自 %1</translation>
    </message>
    <message>
        <source>you may only view it</source>
        <translation>您只能查看</translation>
    </message>
    <message>
        <source>Usage</source>
        <translation>使用情况</translation>
    </message>
    <message>
        <source>Problems</source>
        <translation>问题</translation>
    </message>
    <message>
        <source>Problems: %1</source>
        <translation>问题：%1</translation>
    </message>
</context>
<context>
    <name>mdash::console::DashboardDraft</name>
    <message>
        <source>Save %1</source>
        <translation>保存 %1</translation>
    </message>
</context>
<context>
    <name>mdash::console::DashboardPreview</name>
    <message>
        <source>Preview</source>
        <translation>预览</translation>
    </message>
    <message>
        <source>Choose a dashboard to see it.</source>
        <translation>选择一个仪表板以预览。</translation>
    </message>
    <message>
        <source>%1 has no panels yet.</source>
        <translation>%1 还没有面板。</translation>
    </message>
    <message>
        <source>Loading</source>
        <translation>正在加载</translation>
    </message>
    <message>
        <source>Show %1 in the JSON</source>
        <translation>在 JSON 中显示 %1</translation>
    </message>
</context>
<context>
    <name>mdash::console::DashboardsPage</name>
    <message>
        <source>Dashboards</source>
        <translation>仪表板</translation>
    </message>
    <message>
        <source>Content</source>
        <translation>内容</translation>
    </message>
    <message>
        <source>Filter, such as tag:linux node</source>
        <translation>筛选，例如 tag:linux node</translation>
    </message>
    <message>
        <source>No dashboards. Import one, or drop its file here.</source>
        <translation>没有仪表板。请导入，或将文件拖放到此处。</translation>
    </message>
    <message>
        <source>Delete…</source>
        <translation>删除…</translation>
    </message>
    <message>
        <source>Import dashboards</source>
        <translation>导入仪表板</translation>
    </message>
    <message>
        <source>Dashboards (*.json)</source>
        <translation>仪表板 (*.json)</translation>
    </message>
    <message>
        <source>Export into a folder</source>
        <translation>导出到文件夹</translation>
    </message>
    <message>
        <source>Export %1 to %2</source>
        <translation>将 %1 导出到 %2</translation>
    </message>
    <message>
        <source>Export as one file…</source>
        <translation>导出为单个文件…</translation>
    </message>
    <message>
        <source>Export the selection as a folder tree…</source>
        <translation>将所选内容导出为文件夹树…</translation>
    </message>
    <message>
        <source>Import</source>
        <translation>导入</translation>
    </message>
    <message>
        <source>Import files…</source>
        <translation>导入文件…</translation>
    </message>
    <message>
        <source>Import a folder tree…</source>
        <translation>导入文件夹树…</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>导出</translation>
    </message>
    <message>
        <source>Export all as a folder tree…</source>
        <translation>全部导出为文件夹树…</translation>
    </message>
    <message>
        <source>Open in the browser</source>
        <translation>在浏览器中打开</translation>
    </message>
    <message>
        <source>Move…</source>
        <translation>移动…</translation>
    </message>
    <message>
        <source>No browser opens %1.</source>
        <translation>没有浏览器可以打开 %1。</translation>
    </message>
    <message>
        <source>Export for sharing…</source>
        <translation>导出以供分享…</translation>
    </message>
    <message>
        <source>New folder…</source>
        <translation>新建文件夹…</translation>
    </message>
    <message>
        <source>Rename the folder…</source>
        <translation>重命名文件夹…</translation>
    </message>
    <message>
        <source>Folders</source>
        <translation>文件夹</translation>
    </message>
    <message>
        <source>Open the bin</source>
        <translation>打开回收站</translation>
    </message>
    <message>
        <source>Drafts were kept from earlier: %1.</source>
        <translation>保留了之前的草稿：%1。</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>显示</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
</context>
<context>
    <name>mdash::console::DataSourcesPage</name>
    <message>
        <source>Data sources</source>
        <translation>数据源</translation>
    </message>
    <message>
        <source>Content</source>
        <translation>内容</translation>
    </message>
    <message>
        <source>Filter, such as type:prometheus</source>
        <translation>筛选，例如 type:prometheus</translation>
    </message>
    <message>
        <source>No data sources. Add the first one.</source>
        <translation>没有数据源。请添加第一个。</translation>
    </message>
    <message>
        <source>Add data source…</source>
        <translation>添加数据源…</translation>
    </message>
    <message>
        <source>Edit…</source>
        <translation>编辑…</translation>
    </message>
    <message>
        <source>Test from all nodes</source>
        <translation>从所有节点测试</translation>
    </message>
    <message>
        <source>Delete…</source>
        <translation>删除…</translation>
    </message>
    <message>
        <source>Health by node</source>
        <translation>各节点的健康状况</translation>
    </message>
    <message>
        <source>Used by</source>
        <translation>使用方</translation>
    </message>
    <message>
        <source>Data source</source>
        <translation>数据源</translation>
    </message>
    <message>
        <source>Query</source>
        <translation>查询</translation>
    </message>
    <message>
        <source>Select a data source.</source>
        <translation>请选择数据源。</translation>
    </message>
    <message>
        <source>Each node tries it. That takes up to 12 s.</source>
        <translation>每个节点都在测试，最多需要 12 秒。</translation>
    </message>
    <message>
        <source>Loading</source>
        <translation>正在加载</translation>
    </message>
    <message>
        <source>No dashboard, library panel or alert rule was found that uses it.</source>
        <translation>未找到使用它的仪表板、库面板或告警规则。</translation>
    </message>
    <message>
        <source>Looking what depends on %1</source>
        <translation>正在查找依赖 %1 的内容</translation>
    </message>
    <message>
        <source>It is not deleted while nobody knows what uses it: %1</source>
        <translation>在不清楚哪些内容使用它之前不会删除：%1</translation>
    </message>
    <message>
        <source>Nothing uses it.</source>
        <translation>没有内容使用它。</translation>
    </message>
    <message>
        <source>What uses it gets no data any more (%1).</source>
        <translation>使用它的内容将无法再获得数据（%1）。</translation>
    </message>
    <message>
        <source>It is the default data source.</source>
        <translation>它是默认数据源。</translation>
    </message>
    <message>
        <source>Its secrets go with it, so this cannot be undone.</source>
        <translation>其机密将一并删除，因此无法撤销。</translation>
    </message>
    <message>
        <source>Delete %1?</source>
        <translation>删除 %1？</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>删除</translation>
    </message>
    <message>
        <source>Delete %1</source>
        <translation>删除 %1</translation>
    </message>
</context>
<context>
    <name>mdash::console::DatabasePage</name>
    <message>
        <source>Preparing both databases.</source>
        <translation>正在准备两个数据库。</translation>
    </message>
    <message>
        <source>Copying %1 of about %2 rows.</source>
        <translation>已复制 %1 行，共约 %2 行。</translation>
    </message>
    <message>
        <source>Comparing %1 of about %2 rows.</source>
        <translation>已比较 %1 行，共约 %2 行。</translation>
    </message>
    <message>
        <source>Copying what has changed meanwhile.</source>
        <translation>正在复制期间发生的更改。</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>数据库</translation>
    </message>
    <message>
        <source>System</source>
        <translation>系统</translation>
    </message>
    <message>
        <source>Table</source>
        <translation>表</translation>
    </message>
    <message>
        <source>Rows</source>
        <translation>行数</translation>
    </message>
    <message>
        <source>Checksum on both sides</source>
        <translation>两侧的校验和</translation>
    </message>
    <message>
        <source>Check</source>
        <translation>检查</translation>
    </message>
    <message>
        <source>Move now</source>
        <translation>立即迁移</translation>
    </message>
    <message>
        <source>Cancel the move</source>
        <translation>取消迁移</translation>
    </message>
    <message>
        <source>A move copies everything to an empty PostgreSQL, MySQL or MariaDB while people work. In the end writing pauses for a moment, and all nodes go on at the new database; everybody stays signed in.</source>
        <translation>迁移会在用户工作的同时将所有数据复制到空的 PostgreSQL、MySQL 或 MariaDB。最后写入会短暂暂停，所有节点随后改用新数据库；所有人保持登录。</translation>
    </message>
    <message>
        <source>Progress of the move</source>
        <translation>迁移进度</translation>
    </message>
    <message>
        <source>Tables that were moved</source>
        <translation>已迁移的表</translation>
    </message>
    <message>
        <source>After a move, each table stands here with its checksum.</source>
        <translation>迁移后，此处列出每个表及其校验和。</translation>
    </message>
    <message>
        <source>postgres://user:password@host/name</source>
        <translation>postgres://用户:密码@主机/名称</translation>
    </message>
    <message>
        <source>The cluster uses %1.</source>
        <translation>集群正在使用 %1。</translation>
    </message>
    <message>
        <source>[database] move_by_api is off, so only the command move on a node&apos;s machine can do it.</source>
        <translation>[database] move_by_api 已关闭，只能在节点所在机器上使用 move 命令。</translation>
    </message>
    <message>
        <source>Moving to %1.</source>
        <translation>正在迁移到 %1。</translation>
    </message>
    <message>
        <source>Not moved to %1; nothing is lost.</source>
        <translation>未迁移到 %1；没有数据丢失。</translation>
    </message>
    <message>
        <source>Moved.</source>
        <translation>已迁移。</translation>
    </message>
    <message>
        <source>%1 began it at %2, and the old database was locked for %3 ms. Set [database] url on each node before you remove %4.</source>
        <translation>由 %1 于 %2 发起，旧数据库被锁定了 %3 ms。移除 %4 之前，请在每个节点上设置 [database] url。</translation>
    </message>
    <message>
        <source>Asking the new database…</source>
        <translation>正在询问新数据库…</translation>
    </message>
    <message>
        <source>%1 rows can be moved to %2. The old database takes no writes afterwards.</source>
        <translation>可将 %1 行迁移到 %2。此后旧数据库不再接受写入。</translation>
    </message>
    <message>
        <source>&amp;New database</source>
        <translation>新数据库(&amp;N)</translation>
    </message>
</context>
<context>
    <name>mdash::console::DeletionBar</name>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Looking what depends on %1</source>
        <translation>正在查找依赖 %1 的内容</translation>
    </message>
    <message>
        <source>More may depend on it: %1</source>
        <translation>可能还有其他内容依赖它：%1</translation>
    </message>
    <message>
        <source>Alert rules that link to it: %1.</source>
        <translation>链接到它的告警规则：%1。</translation>
    </message>
    <message>
        <source>Public links that end: %1.</source>
        <translation>将失效的公开链接：%1。</translation>
    </message>
    <message>
        <source>Home pages that it is: %1.</source>
        <translation>被设为主页：%1 处。</translation>
    </message>
    <message>
        <source>Playlists that show it: %1.</source>
        <translation>显示它的播放列表：%1。</translation>
    </message>
    <message>
        <source>Its versions and permissions go with it.</source>
        <translation>其版本和权限将一并删除。</translation>
    </message>
    <message>
        <source>Other things that depend on it: %1.</source>
        <translation>依赖它的其他内容：%1。</translation>
    </message>
    <message>
        <source>Nothing else depends on it.</source>
        <translation>没有其他内容依赖它。</translation>
    </message>
    <message>
        <source>Delete %1?</source>
        <translation>删除 %1？</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>删除</translation>
    </message>
    <message>
        <source>Delete %1</source>
        <translation>删除 %1</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>撤销</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>It is not deleted while nobody knows what is in it: %1</source>
        <translation>在不清楚其内容时不会删除：%1</translation>
    </message>
    <message>
        <source>Alert rules in it that stop and go with it: %1.</source>
        <translation>其中将停止并一并删除的告警规则：%1。</translation>
    </message>
    <message>
        <source>Dashboards that go with it: %1.</source>
        <translation>将一并删除的仪表板：%1。</translation>
    </message>
    <message>
        <source>Folders that go with it: %1.</source>
        <translation>将一并删除的文件夹：%1。</translation>
    </message>
    <message>
        <source>Library panels that go with it: %1.</source>
        <translation>将一并删除的库面板：%1。</translation>
    </message>
    <message>
        <source>Deleted: %1. Undo restores dashboards and folders with their permissions, public links and alert rules.</source>
        <translation>已删除：%1。撤销会还原仪表板和文件夹及其权限、公开链接和告警规则。</translation>
    </message>
</context>
<context>
    <name>mdash::console::Desk</name>
    <message>
        <source>%1 is production, which an address does not open. Open it from the list of clusters to go there.</source>
        <translation>%1 是生产环境，地址不会将其打开。请从集群列表中打开，即可转到该位置。</translation>
    </message>
</context>
<context>
    <name>mdash::console::DifferenceLines</name>
    <message>
        <source>Difference by line</source>
        <translation>按行比较</translation>
    </message>
    <message>
        <source>Side by side</source>
        <translation>并排显示</translation>
    </message>
    <message>
        <source>Added lines of the difference</source>
        <translation>差异中新增的行</translation>
    </message>
</context>
<context>
    <name>mdash::console::DifferenceView</name>
    <message>
        <source>Added</source>
        <translation>已添加</translation>
    </message>
    <message>
        <source>Removed</source>
        <translation>已移除</translation>
    </message>
    <message>
        <source>Changed</source>
        <translation>已更改</translation>
    </message>
    <message>
        <source>Part</source>
        <translation>模块</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>更改</translation>
    </message>
    <message>
        <source>What differs</source>
        <translation>不同之处</translation>
    </message>
    <message>
        <source>Difference by panel</source>
        <translation>按面板比较</translation>
    </message>
    <message>
        <source>Comparing</source>
        <translation>正在比较</translation>
    </message>
    <message>
        <source>They are the same.</source>
        <translation>两者相同。</translation>
    </message>
</context>
<context>
    <name>mdash::console::DraftFiles</name>
    <message>
        <source>%1 cannot be read as a draft. It stays as it is.</source>
        <translation>%1 无法作为草稿读取。文件保持不变。</translation>
    </message>
    <message>
        <source>Drafts cannot be kept in %1, so they end with this window.</source>
        <translation>无法在 %1 中保存草稿，它们将随此窗口关闭而丢失。</translation>
    </message>
</context>
<context>
    <name>mdash::console::EditorPane</name>
    <message>
        <source>JSON of the dashboard</source>
        <translation>仪表板的 JSON</translation>
    </message>
    <message>
        <source>The editor takes at most 2 MiB. Export a longer dashboard, and import its file.</source>
        <translation>编辑器最多支持 2 MiB。更大的仪表板请先导出，再导入其文件。</translation>
    </message>
    <message>
        <source>Message of the version</source>
        <translation>版本说明</translation>
    </message>
    <message>
        <source>What you changed, and why</source>
        <translation>更改了什么以及原因</translation>
    </message>
    <message>
        <source>Difference</source>
        <translation>差异</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>放弃</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>保存</translation>
    </message>
    <message>
        <source>Saving</source>
        <translation>正在保存</translation>
    </message>
    <message>
        <source>Saved as version %1.</source>
        <translation>已保存为版本 %1。</translation>
    </message>
    <message>
        <source>Your text stays here.</source>
        <translation>您的文本仍保留在此。</translation>
    </message>
    <message>
        <source>The dashboard was deleted meanwhile.</source>
        <translation>该仪表板已在此期间被删除。</translation>
    </message>
    <message>
        <source>Create it again</source>
        <translation>重新创建</translation>
    </message>
    <message>
        <source>Overwrite</source>
        <translation>覆盖</translation>
    </message>
    <message>
        <source>Line %1:</source>
        <translation>第 %1 行：</translation>
    </message>
    <message>
        <source>Go there</source>
        <translation>转到该处</translation>
    </message>
    <message>
        <source>%1 saved version %2, %3 ago. Merge brings their changes into your text.</source>
        <translation>%1 在 %3 前保存了版本 %2。合并会将其更改并入您的文本。</translation>
    </message>
    <message>
        <source>This draft was kept from earlier, and is not saved yet. Last change: %1.</source>
        <translation>此草稿保留自之前，尚未保存。最后更改：%1。</translation>
    </message>
    <message>
        <source>Merged with version %1, and not saved yet.</source>
        <translation>已与版本 %1 合并，尚未保存。</translation>
    </message>
    <message>
        <source>Merge</source>
        <translation>合并</translation>
    </message>
</context>
<context>
    <name>mdash::console::EditorTools</name>
    <message>
        <source>Go to a panel</source>
        <translation>转到面板</translation>
    </message>
    <message>
        <source>Show the panel in the preview</source>
        <translation>在预览中显示面板</translation>
    </message>
    <message>
        <source>Propose names or values</source>
        <translation>建议名称或值</translation>
    </message>
    <message>
        <source>Fold or unfold here</source>
        <translation>在此折叠或展开</translation>
    </message>
    <message>
        <source>Fold all panels, or unfold all</source>
        <translation>折叠所有面板，或全部展开</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>撤销</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>重做</translation>
    </message>
    <message>
        <source>Find in the JSON</source>
        <translation>在 JSON 中查找</translation>
    </message>
    <message>
        <source>Find: Enter for the next, Shift+Enter for the previous</source>
        <translation>查找：Enter 下一个，Shift+Enter 上一个</translation>
    </message>
    <message>
        <source>Not found</source>
        <translation>未找到</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>Panel %1</source>
        <translation>面板 %1</translation>
    </message>
    <message>
        <source>Nothing is known to fit here</source>
        <translation>此处没有已知的建议</translation>
    </message>
</context>
<context>
    <name>mdash::console::FilterBar</name>
    <message>
        <source>Filter</source>
        <translation>筛选</translation>
    </message>
    <message>
        <source>Filter the list</source>
        <translation>筛选列表</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1/%2</translation>
    </message>
</context>
<context>
    <name>mdash::console::FolderBar</name>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Title of the folder</source>
        <translation>文件夹的标题</translation>
    </message>
    <message>
        <source>In the folder</source>
        <translation>所在文件夹</translation>
    </message>
    <message>
        <source>New folder</source>
        <translation>新建文件夹</translation>
    </message>
    <message>
        <source>Create</source>
        <translation>创建</translation>
    </message>
    <message>
        <source>New title of %1</source>
        <translation>%1 的新标题</translation>
    </message>
    <message>
        <source>Rename</source>
        <translation>重命名</translation>
    </message>
    <message>
        <source>Expected a title.</source>
        <translation>需要标题。</translation>
    </message>
    <message>
        <source>Create the folder %1</source>
        <translation>创建文件夹 %1</translation>
    </message>
    <message>
        <source>Somebody has called it %1 meanwhile. Rename replaces that.</source>
        <translation>期间有人已将其改名为 %1。重命名会替换该名称。</translation>
    </message>
    <message>
        <source>Rename the folder %1</source>
        <translation>重命名文件夹 %1</translation>
    </message>
</context>
<context>
    <name>mdash::console::GrantsPane</name>
    <message>
        <source>User %1</source>
        <translation>用户 %1</translation>
    </message>
    <message>
        <source>Team %1</source>
        <translation>团队 %1</translation>
    </message>
    <message>
        <source>Role %1</source>
        <translation>角色 %1</translation>
    </message>
    <message>
        <source>May administer</source>
        <translation>可管理</translation>
    </message>
    <message>
        <source>May edit</source>
        <translation>可编辑</translation>
    </message>
    <message>
        <source>May view</source>
        <translation>可查看</translation>
    </message>
    <message>
        <source>A folder above it</source>
        <translation>上级文件夹</translation>
    </message>
    <message>
        <source>Who</source>
        <translation>操作者</translation>
    </message>
    <message>
        <source>Permission</source>
        <translation>权限</translation>
    </message>
    <message>
        <source>Granted on</source>
        <translation>授予对象</translation>
    </message>
    <message>
        <source>Permissions</source>
        <translation>权限</translation>
    </message>
    <message>
        <source>User</source>
        <translation>用户</translation>
    </message>
    <message>
        <source>Team</source>
        <translation>团队</translation>
    </message>
    <message>
        <source>Login, or name of the team</source>
        <translation>登录名或团队名称</translation>
    </message>
    <message>
        <source>Grant</source>
        <translation>授予</translation>
    </message>
    <message>
        <source>Take away…</source>
        <translation>收回…</translation>
    </message>
    <message>
        <source>Take the permission of %1 away?</source>
        <translation>收回 %1 的权限？</translation>
    </message>
    <message>
        <source>What other entries and folders above grant stays.</source>
        <translation>其他条目和上级文件夹授予的权限保持不变。</translation>
    </message>
    <message>
        <source>Take away</source>
        <translation>收回</translation>
    </message>
    <message>
        <source>Permissions of the folder %1, and of all in it</source>
        <translation>文件夹 %1 及其内容的权限</translation>
    </message>
    <message>
        <source>Only administrators may see it.</source>
        <translation>只有管理员可以查看。</translation>
    </message>
    <message>
        <source>%1 was not found in this organisation.</source>
        <translation>在此组织中未找到 %1。</translation>
    </message>
    <message>
        <source>Change the permissions of %1</source>
        <translation>更改 %1 的权限</translation>
    </message>
</context>
<context>
    <name>mdash::console::HaPage</name>
    <message>
        <source>HA</source>
        <translation>高可用</translation>
    </message>
    <message>
        <source>Alerting</source>
        <translation>告警</translation>
    </message>
    <message>
        <source>Notifications</source>
        <translation>通知</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Groups of rules</source>
        <translation>规则分组</translation>
    </message>
    <message>
        <source>There are no alert rules yet.</source>
        <translation>还没有告警规则。</translation>
    </message>
    <message>
        <source>Every node evaluates every rule; one of them writes what it found, and one sends each message.</source>
        <translation>每个节点都评估所有规则；其中一个节点写入结果，每条消息由一个节点发送。</translation>
    </message>
    <message>
        <source>Each node evaluates its share of the rules, and one sends each message.</source>
        <translation>各节点评估自己分到的规则，每条消息由一个节点发送。</translation>
    </message>
    <message>
        <source>One node sends each message.</source>
        <translation>每条消息由一个节点发送。</translation>
    </message>
    <message>
        <source>All told.</source>
        <translation>已全部通知。</translation>
    </message>
    <message>
        <source>%1 waiting, %2 unknown, %3 dead.</source>
        <translation>%1 条等待中，%2 条未知，%3 条已放弃。</translation>
    </message>
    <message>
        <source>Only server administrators see the nodes.</source>
        <translation>只有服务器管理员可以看到节点。</translation>
    </message>
    <message>
        <source>Simulate</source>
        <translation>模拟</translation>
    </message>
    <message>
        <source>Test from each node</source>
        <translation>从每个节点测试</translation>
    </message>
    <message>
        <source>Simulate a node that is down</source>
        <translation>模拟节点离线</translation>
    </message>
    <message>
        <source>Test a contact point from each node</source>
        <translation>从每个节点测试联络点</translation>
    </message>
    <message>
        <source>Export incident…</source>
        <translation>导出事件…</translation>
    </message>
    <message>
        <source>Export incident</source>
        <translation>导出事件</translation>
    </message>
    <message>
        <source>Send a test from each node</source>
        <translation>从每个节点发送测试</translation>
    </message>
    <message>
        <source>Contact point</source>
        <translation>联络点</translation>
    </message>
    <message>
        <source>The oldest has waited for %1.</source>
        <translation>最早的一条已等待 %1。</translation>
    </message>
    <message>
        <source>Gone: %1.</source>
        <translation>已离开：%1。</translation>
    </message>
</context>
<context>
    <name>mdash::console::ImportPane</name>
    <message>
        <source>Is new</source>
        <translation>新建</translation>
    </message>
    <message>
        <source>Replaces</source>
        <translation>替换</translation>
    </message>
    <message>
        <source>Becomes a copy</source>
        <translation>成为副本</translation>
    </message>
    <message>
        <source>Is left out</source>
        <translation>跳过</translation>
    </message>
    <message>
        <source>Refused</source>
        <translation>已拒绝</translation>
    </message>
    <message>
        <source>File</source>
        <translation>文件</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>Dashboard</source>
        <translation>仪表板</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>说明</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Import</source>
        <translation>导入</translation>
    </message>
    <message>
        <source>Keep what is there</source>
        <translation>保留现有的</translation>
    </message>
    <message>
        <source>Replace it</source>
        <translation>替换它</translation>
    </message>
    <message>
        <source>Import as a copy</source>
        <translation>作为副本导入</translation>
    </message>
    <message>
        <source>If it is there already</source>
        <translation>如果已存在</translation>
    </message>
    <message>
        <source>Into the folder</source>
        <translation>导入到文件夹</translation>
    </message>
    <message>
        <source>Report of the import</source>
        <translation>导入报告</translation>
    </message>
    <message>
        <source>Reading the files</source>
        <translation>正在读取文件</translation>
    </message>
    <message>
        <source>No file there ends with .json.</source>
        <translation>那里没有以 .json 结尾的文件。</translation>
    </message>
    <message>
        <source>No data source</source>
        <translation>无数据源</translation>
    </message>
    <message>
        <source>Nothing is written yet.</source>
        <translation>尚未写入任何内容。</translation>
    </message>
    <message>
        <source>New: %1. Replaced: %2. Left out: %3. Refused: %4. New folders: %5.</source>
        <translation>新建：%1。替换：%2。跳过：%3。拒绝：%4。新文件夹：%5。</translation>
    </message>
    <message>
        <source>Imported</source>
        <translation>已导入</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>失败</translation>
    </message>
    <message>
        <source>Importing. It can be cancelled in the list of jobs.</source>
        <translation>正在导入。可在任务列表中取消。</translation>
    </message>
    <message>
        <source>Import dashboards</source>
        <translation>导入仪表板</translation>
    </message>
    <message>
        <source>Imported: %1 of %2.</source>
        <translation>已导入：%1 / %2。</translation>
    </message>
    <message>
        <source>Dry run of the rest</source>
        <translation>预演其余文件</translation>
    </message>
</context>
<context>
    <name>mdash::console::Inspector</name>
    <message>
        <source>Inspector</source>
        <translation>检查器</translation>
    </message>
    <message>
        <source>Copy all of it</source>
        <translation>全部复制</translation>
    </message>
    <message>
        <source>Choose a row to see all that is known of it.</source>
        <translation>选择一行以查看其全部信息。</translation>
    </message>
</context>
<context>
    <name>mdash::console::InstancesPage</name>
    <message>
        <source>Rule</source>
        <translation>规则</translation>
    </message>
    <message>
        <source>Instances</source>
        <translation>实例</translation>
    </message>
    <message>
        <source>Alerting</source>
        <translation>告警</translation>
    </message>
    <message>
        <source>Instances of all rules</source>
        <translation>所有规则的实例</translation>
    </message>
    <message>
        <source>No alert fires or is pending.</source>
        <translation>没有告警中或待触发的告警。</translation>
    </message>
    <message>
        <source>Filter, such as state:firing team=db</source>
        <translation>筛选，例如 state:告警中 team=db</translation>
    </message>
    <message>
        <source>Silence…</source>
        <translation>静默…</translation>
    </message>
    <message>
        <source>Show the rule</source>
        <translation>显示规则</translation>
    </message>
    <message>
        <source>Copy labels</source>
        <translation>复制标签</translation>
    </message>
    <message>
        <source>Of each rule, only the first %1 instances are listed.</source>
        <translation>每条规则仅列出前 %1 个实例。</translation>
    </message>
</context>
<context>
    <name>mdash::console::Jobs</name>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Job</source>
        <translation>任务</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>Running</source>
        <translation>运行中</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1/%2</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>已完成</translation>
    </message>
    <message>
        <source>Cancelled</source>
        <translation>已取消</translation>
    </message>
    <message>
        <source>Request</source>
        <translation>请求</translation>
    </message>
</context>
<context>
    <name>mdash::console::JobsDock</name>
    <message>
        <source>Jobs</source>
        <translation>任务</translation>
    </message>
    <message>
        <source>What was ordered</source>
        <translation>已下达的任务</translation>
    </message>
    <message>
        <source>What you order is listed here with its result.</source>
        <translation>您发起的操作及其结果会列在这里。</translation>
    </message>
    <message>
        <source>Cancel the job</source>
        <translation>取消任务</translation>
    </message>
    <message>
        <source>Retry the job</source>
        <translation>重试任务</translation>
    </message>
    <message>
        <source>Copy details</source>
        <translation>复制详情</translation>
    </message>
</context>
<context>
    <name>mdash::console::KeySheet</name>
    <message>
        <source>Keys</source>
        <translation>按键</translation>
    </message>
    <message>
        <source>Command</source>
        <translation>命令</translation>
    </message>
    <message>
        <source>Sheet of keys</source>
        <translation>按键一览</translation>
    </message>
</context>
<context>
    <name>mdash::console::Keychain</name>
    <message>
        <source>No keychain found, or it is locked. The password is kept until you close the program. The packages gnome-keyring and kwalletmanager each bring a keychain.</source>
        <translation>未找到密钥环，或密钥环已锁定。密码将保留到程序关闭为止。软件包 gnome-keyring 和 kwalletmanager 均提供密钥环。</translation>
    </message>
    <message>
        <source>The keychain did not confirm that the password is removed. If it has one, remove it there.</source>
        <translation>密钥环未确认密码已移除。如果其中仍有密码，请在那里移除。</translation>
    </message>
</context>
<context>
    <name>mdash::console::Layouts</name>
    <message>
        <source>The layout to take</source>
        <translation>要应用的布局</translation>
    </message>
    <message>
        <source>The layout to remove</source>
        <translation>要移除的布局</translation>
    </message>
    <message>
        <source>Type a name.</source>
        <translation>请输入名称。</translation>
    </message>
    <message>
        <source>Replace the layout &quot;%1&quot;</source>
        <translation>替换布局“%1”</translation>
    </message>
    <message>
        <source>Save the layout as &quot;%1&quot;</source>
        <translation>将布局保存为“%1”</translation>
    </message>
    <message>
        <source>A layout has the docks, and the columns, order and filter of each table.</source>
        <translation>布局包含停靠窗口，以及每个表格的列、排序和筛选。</translation>
    </message>
    <message>
        <source>The name of the layout</source>
        <translation>布局名称</translation>
    </message>
    <message>
        <source>No layout is saved yet.</source>
        <translation>尚未保存任何布局。</translation>
    </message>
</context>
<context>
    <name>mdash::console::LicenceInstallForm</name>
    <message>
        <source>Paste the token here, or drop its file on the page.</source>
        <translation>在此粘贴令牌，或将其文件拖放到页面上。</translation>
    </message>
    <message>
        <source>Licence token</source>
        <translation>许可证令牌</translation>
    </message>
    <message>
        <source>What the licence changes</source>
        <translation>许可证带来的变化</translation>
    </message>
    <message>
        <source>&amp;Install</source>
        <translation>安装(&amp;I)</translation>
    </message>
    <message>
        <source>Licence file</source>
        <translation>许可证文件</translation>
    </message>
    <message>
        <source>%1 is too long for a licence.</source>
        <translation>%1 过大，不是许可证。</translation>
    </message>
    <message>
        <source>This text is too long for a licence.</source>
        <translation>此文本太长，不是许可证。</translation>
    </message>
    <message>
        <source>This node&apos;s release cannot tell beforehand what a licence changes.</source>
        <translation>此节点的版本无法预先告知许可证带来的变化。</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>重试</translation>
    </message>
    <message>
        <source>It would be refused.</source>
        <translation>它将被拒绝。</translation>
    </message>
    <message>
        <source>This licence is installed already.</source>
        <translation>此许可证已安装。</translation>
    </message>
    <message>
        <source>It ends earlier than the present one, which it would replace on all nodes.</source>
        <translation>它比现行许可证更早到期，并将在所有节点上取代现行许可证。</translation>
    </message>
    <message>
        <source>Installing it changes this on all nodes:</source>
        <translation>安装后，所有节点上将有以下变化：</translation>
    </message>
    <message>
        <source>Install a licence</source>
        <translation>安装许可证</translation>
    </message>
    <message>
        <source>Look again</source>
        <translation>重新检查</translation>
    </message>
    <message>
        <source>From a fi&amp;le…</source>
        <translation>从文件读取(&amp;L)…</translation>
    </message>
</context>
<context>
    <name>mdash::console::LicencePage</name>
    <message>
        <source>Licence</source>
        <translation>许可证</translation>
    </message>
    <message>
        <source>System</source>
        <translation>系统</translation>
    </message>
    <message>
        <source>Customer</source>
        <translation>客户</translation>
    </message>
    <message>
        <source>For</source>
        <translation>适用于</translation>
    </message>
    <message>
        <source>Valid from</source>
        <translation>生效时间</translation>
    </message>
    <message>
        <source>Valid until</source>
        <translation>有效期至</translation>
    </message>
    <message>
        <source>Installed</source>
        <translation>安装记录</translation>
    </message>
    <message>
        <source>Number</source>
        <translation>编号</translation>
    </message>
    <message>
        <source>&amp;Remove…</source>
        <translation>移除(&amp;R)…</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>Remove the licence of %1 from all nodes?</source>
        <translation>从所有节点移除 %1 的许可证？</translation>
    </message>
    <message>
        <source>Remove it</source>
        <translation>移除</translation>
    </message>
    <message>
        <source>Remove the licence</source>
        <translation>移除许可证</translation>
    </message>
    <message>
        <source>Save a licence request file…</source>
        <translation>保存许可证申请文件…</translation>
    </message>
    <message>
        <source>What each node believes</source>
        <translation>各节点所见</translation>
    </message>
    <message>
        <source>History</source>
        <translation>历史记录</translation>
    </message>
    <message>
        <source>Present licence</source>
        <translation>现行许可证</translation>
    </message>
    <message>
        <source>Another licence</source>
        <translation>其他许可证</translation>
    </message>
    <message>
        <source>Active users</source>
        <translation>活跃用户</translation>
    </message>
    <message>
        <source>Allows</source>
        <translation>允许</translation>
    </message>
    <message>
        <source>When it ends</source>
        <translation>到期之后</translation>
    </message>
    <message>
        <source>Save a re&amp;quest file…</source>
        <translation>保存申请文件(&amp;Q)…</translation>
    </message>
    <message>
        <source>For the vendor, who answers with a licence file. Neither needs the internet here.</source>
        <translation>交给供应商，由其以许可证文件答复。两者都不需要本机联网。</translation>
    </message>
    <message>
        <source>This node&apos;s release does not tell that.</source>
        <translation>此节点的版本不提供该信息。</translation>
    </message>
    <message>
        <source>Licences that are installed or removed will stand here.</source>
        <translation>已安装或移除的许可证将显示在这里。</translation>
    </message>
    <message>
        <source>With a valid licence, the active users of each day stand here.</source>
        <translation>有有效许可证时，这里显示每天的活跃用户。</translation>
    </message>
    <message>
        <source>Request another…</source>
        <translation>申请新的…</translation>
    </message>
    <message>
        <source>%1; under this name until %2</source>
        <translation>%1；在此名称下有效至 %2</translation>
    </message>
    <message>
        <source>Only that is hidden. Dashboards and alerts go on.</source>
        <translation>仅隐藏上述功能。仪表板和告警继续运行。</translation>
    </message>
    <message>
        <source>%1, by %2</source>
        <translation>%1，由 %2</translation>
    </message>
    <message>
        <source>Request file</source>
        <translation>申请文件</translation>
    </message>
    <message>
        <source>Save a request file</source>
        <translation>保存申请文件</translation>
    </message>
    <message>
        <source>Send %1 to the vendor, and drop the answer on this page.</source>
        <translation>请将 %1 发给供应商，并把答复拖放到此页面。</translation>
    </message>
    <message>
        <source>What it allows is hidden then; dashboards and alerts go on. Esc keeps it.</source>
        <translation>其允许的功能将被隐藏；仪表板和告警继续运行。按 Esc 保留。</translation>
    </message>
</context>
<context>
    <name>mdash::console::LicenceUsageView</name>
    <message>
        <source>Active users</source>
        <translation>活跃用户</translation>
    </message>
    <message>
        <source>Seen within 30 days: %1 today, at most %2 in the last 90 days. No licence limits their number.</source>
        <translation>30 天内出现过的用户：今天 %1，最近 90 天最多 %2。许可证不限制其数量。</translation>
    </message>
</context>
<context>
    <name>mdash::console::LivePage</name>
    <message>
        <source>Live</source>
        <translation>实时</translation>
    </message>
    <message>
        <source>System</source>
        <translation>系统</translation>
    </message>
    <message>
        <source>Filter what happened</source>
        <translation>筛选事件</translation>
    </message>
    <message>
        <source>Connections and channels</source>
        <translation>连接和频道</translation>
    </message>
    <message>
        <source>What happens</source>
        <translation>正在发生的事件</translation>
    </message>
    <message>
        <source>Not listening.</source>
        <translation>未在监听。</translation>
    </message>
    <message>
        <source>Not listening</source>
        <translation>未在监听</translation>
    </message>
    <message>
        <source>What happens meanwhile is not shown.</source>
        <translation>此期间发生的事件不会显示。</translation>
    </message>
    <message>
        <source>Listening</source>
        <translation>正在监听</translation>
    </message>
    <message>
        <source>This node does not know what the page asks for. It may run an older version than this program.</source>
        <translation>此节点不支持该页面请求的内容。其版本可能比本程序旧。</translation>
    </message>
    <message>
        <source>Saves and editors are shown to administrators of the organisation only.</source>
        <translation>保存和编辑器仅向组织的管理员显示。</translation>
    </message>
    <message>
        <source>Slow queries, changes of alerts, saves of dashboards and opened editors appear here.</source>
        <translation>慢查询、告警变化、仪表板的保存和打开的编辑器会显示在这里。</translation>
    </message>
</context>
<context>
    <name>mdash::console::LiveTail</name>
    <message>
        <source>The node says nothing.</source>
        <translation>节点没有响应。</translation>
    </message>
    <message>
        <source>The node drains, or has no room for another live connection.</source>
        <translation>节点正在排空，或已无法容纳更多实时连接。</translation>
    </message>
</context>
<context>
    <name>mdash::console::LogDock</name>
    <message>
        <source>Log of this window</source>
        <translation>此窗口的日志</translation>
    </message>
    <message>
        <source>Changes of the connection, orders and requests that failed are listed here.</source>
        <translation>此处列出连接变化、指令和失败的请求。</translation>
    </message>
    <message>
        <source>Filter, such as event:! for what failed</source>
        <translation>筛选，例如用 event:! 查看失败项</translation>
    </message>
</context>
<context>
    <name>mdash::console::LogTab</name>
    <message>
        <source>Error</source>
        <translation>错误</translation>
    </message>
    <message>
        <source>Warning</source>
        <translation>警告</translation>
    </message>
    <message>
        <source>Information</source>
        <translation>信息</translation>
    </message>
    <message>
        <source>Debugging</source>
        <translation>调试</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Level</source>
        <translation>级别</translation>
    </message>
    <message>
        <source>Part</source>
        <translation>模块</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>消息</translation>
    </message>
    <message>
        <source>Filter the lines</source>
        <translation>筛选日志行</translation>
    </message>
    <message>
        <source>Least level</source>
        <translation>最低级别</translation>
    </message>
    <message>
        <source>All levels</source>
        <translation>所有级别</translation>
    </message>
    <message>
        <source>Without debugging</source>
        <translation>不含调试</translation>
    </message>
    <message>
        <source>Warnings and errors</source>
        <translation>警告和错误</translation>
    </message>
    <message>
        <source>Errors</source>
        <translation>错误</translation>
    </message>
    <message>
        <source>Log</source>
        <translation>日志</translation>
    </message>
    <message>
        <source>The node&apos;s log appears here.</source>
        <translation>节点的日志会显示在这里。</translation>
    </message>
    <message>
        <source>%1 is gone. The rest of its log is on its machine.</source>
        <translation>%1 已离线。其余日志在它所在的机器上。</translation>
    </message>
</context>
<context>
    <name>mdash::console::Lookout</name>
    <message>
        <source>&quot;%1&quot; has not reached %2 for more than 5 minutes.</source>
        <translation>“%1”已超过 5 分钟未送达 %2。</translation>
    </message>
</context>
<context>
    <name>mdash::console::MainWindow</name>
    <message>
        <source>Now on %1; %2 stopped answering at %3.</source>
        <translation>已切换到 %1；%2 于 %3 停止响应。</translation>
    </message>
    <message>
        <source>%1 – Metrics Dashboard Console</source>
        <translation>%1 – Metrics Dashboard 控制台</translation>
    </message>
    <message>
        <source>Dismiss</source>
        <translation>忽略</translation>
    </message>
    <message>
        <source>This window is read-only, by its profile or by --readonly.</source>
        <translation>此窗口为只读（由其配置或 --readonly 决定）。</translation>
    </message>
    <message>
        <source>Copied %1</source>
        <translation>已复制 %1</translation>
    </message>
    <message>
        <source>Create a support bundle</source>
        <translation>创建支持包</translation>
    </message>
    <message>
        <source>Saved.</source>
        <translation>已保存。</translation>
    </message>
    <message>
        <source>%1 has names and addresses, but no password, token or key.</source>
        <translation>%1 包含名称和地址，但不含密码、令牌或密钥。</translation>
    </message>
</context>
<context>
    <name>mdash::console::MatcherFields</name>
    <message>
        <source>Add label</source>
        <translation>添加标签</translation>
    </message>
    <message>
        <source>Label</source>
        <translation>标签</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>Operator</source>
        <translation>运算符</translation>
    </message>
    <message>
        <source>Remove label</source>
        <translation>移除标签</translation>
    </message>
</context>
<context>
    <name>mdash::console::MergePane</name>
    <message>
        <source>Finish the merge</source>
        <translation>完成合并</translation>
    </message>
    <message>
        <source>Both of you changed these. Choose for each: lines with − are theirs, with + yours. All other changes stay.</source>
        <translation>双方都更改了这些内容。请逐项选择：带 − 的行是对方的，带 + 的是您的。其他更改均会保留。</translation>
    </message>
    <message>
        <source>Conflicts</source>
        <translation>冲突</translation>
    </message>
    <message>
        <source>Keep mine</source>
        <translation>保留我的</translation>
    </message>
    <message>
        <source>Take theirs</source>
        <translation>采用对方的</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Not chosen</source>
        <translation>未选择</translation>
    </message>
    <message>
        <source>Theirs</source>
        <translation>对方的</translation>
    </message>
    <message>
        <source>Mine</source>
        <translation>我的</translation>
    </message>
    <message>
        <source>One of you deleted it.</source>
        <translation>其中一方已将其删除。</translation>
    </message>
</context>
<context>
    <name>mdash::console::MessageLedgerView</name>
    <message>
        <source>Notifications</source>
        <translation>通知</translation>
    </message>
    <message>
        <source>No message is found. Each one that is decided is listed here.</source>
        <translation>未找到消息。此处列出每条已决定发送的消息。</translation>
    </message>
    <message>
        <source>Newer</source>
        <translation>较新</translation>
    </message>
    <message>
        <source>Older</source>
        <translation>较早</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>Any result</source>
        <translation>任意结果</translation>
    </message>
    <message>
        <source>Filter notifications, such as receiver:ops result:sent cpu</source>
        <translation>筛选通知，例如 receiver:ops result:已发送 cpu</translation>
    </message>
</context>
<context>
    <name>mdash::console::MessageStory</name>
    <message>
        <source>Open rule</source>
        <translation>打开规则</translation>
    </message>
    <message>
        <source>It has arrived</source>
        <translation>已送达</translation>
    </message>
    <message>
        <source>Send again…</source>
        <translation>重新发送…</translation>
    </message>
    <message>
        <source>If the first one did arrive, the receiver gets it twice.</source>
        <translation>如果第一条已送达，接收方会收到两次。</translation>
    </message>
    <message>
        <source>Send again</source>
        <translation>重新发送</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>时间线</translation>
    </message>
    <message>
        <source>Why?</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>Choose a notification to see who sent it, and why the other nodes did not.</source>
        <translation>选择一条通知，查看由哪个节点发送，以及其他节点为何没有发送。</translation>
    </message>
    <message>
        <source>Settle the message %1</source>
        <translation>处理消息 %1</translation>
    </message>
</context>
<context>
    <name>mdash::console::MoveBar</name>
    <message>
        <source>Move to the folder</source>
        <translation>移动到文件夹</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Move</source>
        <translation>移动</translation>
    </message>
    <message>
        <source>Move %1? The permissions of the new folder replace those of the old one.</source>
        <translation>移动 %1？新文件夹的权限将取代原文件夹的权限。</translation>
    </message>
    <message>
        <source>Move %1 to %2</source>
        <translation>将 %1 移动到 %2</translation>
    </message>
    <message>
        <source>Moved to another folder</source>
        <translation>已移动到其他文件夹</translation>
    </message>
    <message>
        <source>Read %1</source>
        <translation>读取 %1</translation>
    </message>
</context>
<context>
    <name>mdash::console::Navigation</name>
    <message>
        <source>Pages</source>
        <translation>页面</translation>
    </message>
    <message>
        <source>A click or Enter shows only these.</source>
        <translation>单击或按 Enter 仅显示这些项。</translation>
    </message>
</context>
<context>
    <name>mdash::console::NewRuleForm</name>
    <message>
        <source>Make the rule</source>
        <translation>创建规则</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>New rule</source>
        <translation>新建规则</translation>
    </message>
    <message>
        <source>Labels, by which policies route its alerts</source>
        <translation>标签，策略据此路由其告警</translation>
    </message>
    <message>
        <source>is above</source>
        <translation>大于</translation>
    </message>
    <message>
        <source>is below</source>
        <translation>小于</translation>
    </message>
    <message>
        <source>Title</source>
        <translation>标题</translation>
    </message>
    <message>
        <source>Folder</source>
        <translation>文件夹</translation>
    </message>
    <message>
        <source>Group</source>
        <translation>分组</translation>
    </message>
    <message>
        <source>Data source</source>
        <translation>数据源</translation>
    </message>
    <message>
        <source>Query</source>
        <translation>查询</translation>
    </message>
    <message>
        <source>Its last value</source>
        <translation>其最新值</translation>
    </message>
    <message>
        <source>Threshold</source>
        <translation>阈值</translation>
    </message>
    <message>
        <source>For</source>
        <translation>持续时间</translation>
    </message>
    <message>
        <source>%1 is empty.</source>
        <translation>%1为空。</translation>
    </message>
    <message>
        <source>A rule needs a folder and a data source. Make them on their pages first.</source>
        <translation>规则需要文件夹和数据源。请先在相应页面中创建。</translation>
    </message>
    <message>
        <source>The threshold is “%1”, expected a number such as 90 or 0.5.</source>
        <translation>阈值为“%1”，应为数字，例如 90 或 0.5。</translation>
    </message>
    <message>
        <source>Make the rule %1</source>
        <translation>创建规则 %1</translation>
    </message>
    <message>
        <source>Cancelled</source>
        <translation>已取消</translation>
    </message>
</context>
<context>
    <name>mdash::console::NodeCharts</name>
    <message>
        <source>Requests/s</source>
        <translation>请求数/秒</translation>
    </message>
    <message>
        <source>Latency p95, ms</source>
        <translation>p95 延迟（ms）</translation>
    </message>
    <message>
        <source>CPU, %</source>
        <translation>CPU（%）</translation>
    </message>
    <message>
        <source>Memory, MB</source>
        <translation>内存（MB）</translation>
    </message>
    <message>
        <source>Database statements/s</source>
        <translation>数据库语句/秒</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>连线</translation>
    </message>
    <message>
        <source>Query errors, %</source>
        <translation>查询错误，%</translation>
    </message>
    <message>
        <source>Notifications/min</source>
        <translation>通知/分钟</translation>
    </message>
</context>
<context>
    <name>mdash::console::NodeSearch</name>
    <message>
        <source>%1 sends elsewhere. Use the address it is reached at from outside.</source>
        <translation>%1 重定向到了别处。请使用从外部访问它的地址。</translation>
    </message>
    <message>
        <source>What answers at %1 is not a node of Metrics Dashboard.</source>
        <translation>在 %1 响应的不是 Metrics Dashboard 节点。</translation>
    </message>
</context>
<context>
    <name>mdash::console::NodeTab</name>
    <message>
        <source>No answer.</source>
        <translation>无响应。</translation>
    </message>
    <message>
        <source>This node does not know what the page asks for. It may run an older version than this program.</source>
        <translation>此节点不支持该页面请求的内容。其版本可能比本程序旧。</translation>
    </message>
</context>
<context>
    <name>mdash::console::NodesPage</name>
    <message>
        <source>Nodes</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Filter the nodes</source>
        <translation>筛选节点</translation>
    </message>
    <message>
        <source>Drain %1</source>
        <translation>排空 %1</translation>
    </message>
    <message>
        <source>Drain…</source>
        <translation>排空…</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>继续</translation>
    </message>
    <message>
        <source>Have %1 serve again</source>
        <translation>让 %1 恢复服务</translation>
    </message>
    <message>
        <source>Diagnostics…</source>
        <translation>诊断信息…</translation>
    </message>
    <message>
        <source>Save the diagnostics</source>
        <translation>保存诊断信息</translation>
    </message>
    <message>
        <source>About the selected node</source>
        <translation>关于所选节点</translation>
    </message>
    <message>
        <source>Earlier tabs</source>
        <translation>前面的选项卡</translation>
    </message>
    <message>
        <source>Later tabs</source>
        <translation>后面的选项卡</translation>
    </message>
    <message>
        <source>Metrics</source>
        <translation>指标</translation>
    </message>
    <message>
        <source>Configuration</source>
        <translation>配置</translation>
    </message>
    <message>
        <source>Log</source>
        <translation>日志</translation>
    </message>
    <message>
        <source>Reach</source>
        <translation>可达性</translation>
    </message>
    <message>
        <source>All nodes</source>
        <translation>所有节点</translation>
    </message>
    <message>
        <source>Ask all nodes</source>
        <translation>询问所有节点</translation>
    </message>
    <message>
        <source>Balancers stop sending to it; its live connections and its alert rules move to other nodes. Nodes that stay ready: %1.</source>
        <translation>负载均衡器将不再向它转发请求；它的实时连接和告警规则会转到其他节点。保持就绪的节点数：%1。</translation>
    </message>
    <message>
        <source>No other node is ready: balancers will have none to send to, and no node will record alerts.</source>
        <translation>没有其他就绪的节点：负载均衡器将无处转发，也不会有节点记录告警。</translation>
    </message>
    <message>
        <source>Drain %1?</source>
        <translation>排空 %1？</translation>
    </message>
    <message>
        <source>Esc keeps it serving.</source>
        <translation>按 Esc 让它继续服务。</translation>
    </message>
    <message>
        <source>Drain it</source>
        <translation>排空</translation>
    </message>
    <message>
        <source>Save the diagnostics of %1 to %2</source>
        <translation>将 %1 的诊断信息保存到 %2</translation>
    </message>
    <message>
        <source>Reload provisioning</source>
        <translation>重新加载预配</translation>
    </message>
    <message>
        <source>Applies the provisioning files now. Settings are read only when a node starts.</source>
        <translation>立即应用预配文件。设置仅在节点启动时读取。</translation>
    </message>
</context>
<context>
    <name>mdash::console::OutageView</name>
    <message>
        <source>Node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Then</source>
        <translation>之后</translation>
    </message>
    <message>
        <source>Shards written</source>
        <translation>写入的分片</translation>
    </message>
    <message>
        <source>Rules</source>
        <translation>规则</translation>
    </message>
    <message>
        <source>Group of rules</source>
        <translation>规则分组</translation>
    </message>
    <message>
        <source>Now</source>
        <translation>现在</translation>
    </message>
    <message>
        <source>Suppose these nodes are down:</source>
        <translation>假设以下节点离线：</translation>
    </message>
    <message>
        <source>Nodes in the simulation</source>
        <translation>模拟中的节点</translation>
    </message>
    <message>
        <source>Groups that move</source>
        <translation>迁移的分组</translation>
    </message>
    <message>
        <source>No group of rules moves.</source>
        <translation>没有规则分组迁移。</translation>
    </message>
    <message>
        <source>This node cannot simulate. It may run an older version than this program.</source>
        <translation>此节点无法模拟。其版本可能比本程序旧。</translation>
    </message>
    <message>
        <source>Down</source>
        <translation>离线</translation>
    </message>
    <message>
        <source>Not ready</source>
        <translation>未就绪</translation>
    </message>
    <message>
        <source>Evaluates and sends</source>
        <translation>评估并发送</translation>
    </message>
    <message>
        <source>Sends</source>
        <translation>发送</translation>
    </message>
    <message>
        <source>nobody</source>
        <translation>无</translation>
    </message>
    <message>
        <source>Tick a node to see who would take its part. Nothing is changed.</source>
        <translation>勾选一个节点，查看谁会接管其工作。不会做任何更改。</translation>
    </message>
    <message>
        <source>Nobody evaluates, and nobody sends.</source>
        <translation>没有节点评估，也没有节点发送。</translation>
    </message>
    <message>
        <source>Messages that were decided wait in the database.</source>
        <translation>已决定发送的消息在数据库中等待。</translation>
    </message>
    <message>
        <source>Each message is sent by the first of these that takes it: %1.</source>
        <translation>每条消息由以下节点中最先领取者发送：%1。</translation>
    </message>
    <message>
        <source>Nobody evaluates.</source>
        <translation>没有节点评估。</translation>
    </message>
    <message>
        <source>Rules that get another node: %1, within %2.</source>
        <translation>%1 条规则将在 %2 内转到其他节点。</translation>
    </message>
    <message>
        <source>No evaluation is lost: the others have evaluated them all along.</source>
        <translation>不会丢失评估：其他节点一直在评估这些规则。</translation>
    </message>
    <message>
        <source>Their evaluations of that time are lost.</source>
        <translation>这段时间内的评估会丢失。</translation>
    </message>
    <message>
        <source>Alerting goes on.</source>
        <translation>告警继续工作。</translation>
    </message>
</context>
<context>
    <name>mdash::console::OverviewPage</name>
    <message>
        <source>Overview</source>
        <translation>概览</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>Nothing has happened yet.</source>
        <translation>尚无事件。</translation>
    </message>
    <message>
        <source>Findings</source>
        <translation>诊断结果</translation>
    </message>
    <message>
        <source>Up.</source>
        <translation>正常。</translation>
    </message>
    <message>
        <source>Degraded.</source>
        <translation>已降级。</translation>
    </message>
    <message>
        <source>Down.</source>
        <translation>不可用。</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1/%2</translation>
    </message>
    <message>
        <source>Save as PDF…</source>
        <translation>保存为 PDF…</translation>
    </message>
    <message>
        <source>Save the overview</source>
        <translation>保存概览</translation>
    </message>
    <message>
        <source>As %1 saw it on %2.</source>
        <translation>%1 所见的状态，时间：%2。</translation>
    </message>
    <message>
        <source>No answer.</source>
        <translation>无响应。</translation>
    </message>
    <message>
        <source>Save the overview to %1</source>
        <translation>将概览保存到 %1</translation>
    </message>
</context>
<context>
    <name>mdash::console::Page</name>
    <message>
        <source>This node does not know what the page asks for. It may run an older version than this program.</source>
        <translation>此节点不支持该页面请求的内容。其版本可能比本程序旧。</translation>
    </message>
    <message>
        <source>Not permitted.</source>
        <translation>没有权限。</translation>
    </message>
    <message>
        <source>Old data.</source>
        <translation>数据已过时。</translation>
    </message>
    <message>
        <source>No answer.</source>
        <translation>无响应。</translation>
    </message>
    <message>
        <source>Retry</source>
        <translation>重试</translation>
    </message>
</context>
<context>
    <name>mdash::console::PageTabs</name>
    <message>
        <source>Tabs</source>
        <translation>选项卡</translation>
    </message>
</context>
<context>
    <name>mdash::console::PanelCard</name>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>The node could not work it out.</source>
        <translation>节点无法算出结果。</translation>
    </message>
    <message>
        <source>No data in this range</source>
        <translation>此范围内没有数据</translation>
    </message>
    <message>
        <source>Shown in the browser only: %1</source>
        <translation>仅在浏览器中显示：%1</translation>
    </message>
</context>
<context>
    <name>mdash::console::PermissionTab</name>
    <message>
        <source>Permission</source>
        <translation>权限</translation>
    </message>
    <message>
        <source>Find a folder or dashboard</source>
        <translation>查找文件夹或仪表板</translation>
    </message>
    <message>
        <source>Folder or dashboard</source>
        <translation>文件夹或仪表板</translation>
    </message>
    <message>
        <source>Select one row of the list above.</source>
        <translation>请在上方列表中选择一行。</translation>
    </message>
    <message>
        <source>No folder or dashboard matches.</source>
        <translation>没有匹配的文件夹或仪表板。</translation>
    </message>
    <message>
        <source>No permission on %1: the account is disabled.</source>
        <translation>对 %1 没有权限：账号已禁用。</translation>
    </message>
    <message>
        <source>No permission on %1.</source>
        <translation>对 %1 没有权限。</translation>
    </message>
    <message>
        <source>Permission on %1: %2. The strongest entry counts.</source>
        <translation>对 %1 的权限：%2。以最高的条目为准。</translation>
    </message>
    <message>
        <source>No entry here or on a folder above applies.</source>
        <translation>此处及上级文件夹中没有适用的条目。</translation>
    </message>
</context>
<context>
    <name>mdash::console::Picture</name>
    <message>
        <source>The page had no data after 20 s.</source>
        <translation>等待 20 秒后页面仍没有数据。</translation>
    </message>
    <message>
        <source>Nobody vouches for the certificate of %1 (SHA-256 %2). Trust it in the window first.</source>
        <translation>%1 的证书（SHA-256 %2）不受信任。请先在窗口中信任它。</translation>
    </message>
    <message>
        <source>Say who asks, see --help.</source>
        <translation>请指定登录身份，参见 --help。</translation>
    </message>
    <message>
        <source>%1 cannot be written.</source>
        <translation>无法写入 %1。</translation>
    </message>
</context>
<context>
    <name>mdash::console::PlanPanel</name>
    <message>
        <source>Apply the plan</source>
        <translation>执行计划</translation>
    </message>
    <message>
        <source>Retry what failed</source>
        <translation>重试失败项</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>撤销</translation>
    </message>
    <message>
        <source>Stop the plan</source>
        <translation>停止计划</translation>
    </message>
    <message>
        <source>Leave out</source>
        <translation>移出计划</translation>
    </message>
    <message>
        <source>Discard the plan</source>
        <translation>放弃计划</translation>
    </message>
    <message>
        <source>Plan</source>
        <translation>计划</translation>
    </message>
    <message>
        <source>Plan: %1 to do, %2 done, %3 failed</source>
        <translation>计划：%1 项待办，%2 项完成，%3 项失败</translation>
    </message>
    <message>
        <source>Close the plan</source>
        <translation>关闭计划</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Delete for good?</source>
        <translation>永久删除？</translation>
    </message>
    <message>
        <source>Delete and apply</source>
        <translation>删除并执行</translation>
    </message>
</context>
<context>
    <name>mdash::console::PoliciesPage</name>
    <message>
        <source>Policies</source>
        <translation>策略</translation>
    </message>
    <message>
        <source>Alerting</source>
        <translation>告警</translation>
    </message>
    <message>
        <source>Routes</source>
        <translation>路由</translation>
    </message>
    <message>
        <source>Type the labels of an alert to see who would be told.</source>
        <translation>输入告警的标签，查看会通知谁。</translation>
    </message>
    <message>
        <source>Who takes this alert?</source>
        <translation>谁会收到这条告警？</translation>
    </message>
    <message>
        <source>Timings</source>
        <translation>时间表</translation>
    </message>
    <message>
        <source>There is no timing. Timings name the hours in which a policy is muted.</source>
        <translation>没有时间表。时间表指定策略被屏蔽的时段。</translation>
    </message>
    <message>
        <source>New timing</source>
        <translation>新建时间表</translation>
    </message>
    <message>
        <source>Edit the timing</source>
        <translation>编辑时间表</translation>
    </message>
    <message>
        <source>Delete the timing…</source>
        <translation>删除时间表…</translation>
    </message>
</context>
<context>
    <name>mdash::console::PolicyTree</name>
    <message>
        <source>Policies</source>
        <translation>策略</translation>
    </message>
    <message>
        <source>New policy below the selected one</source>
        <translation>在所选策略下新建策略</translation>
    </message>
    <message>
        <source>New</source>
        <translation>新增</translation>
    </message>
    <message>
        <source>Edit the policy</source>
        <translation>编辑策略</translation>
    </message>
    <message>
        <source>Edit</source>
        <translation>编辑</translation>
    </message>
    <message>
        <source>Move the policy up</source>
        <translation>上移策略</translation>
    </message>
    <message>
        <source>Up</source>
        <translation>上移</translation>
    </message>
    <message>
        <source>Move the policy down</source>
        <translation>下移策略</translation>
    </message>
    <message>
        <source>Down</source>
        <translation>下移</translation>
    </message>
    <message>
        <source>Delete the policy…</source>
        <translation>删除策略…</translation>
    </message>
    <message>
        <source>Delete…</source>
        <translation>删除…</translation>
    </message>
    <message>
        <source>Show the contact point</source>
        <translation>显示联络点</translation>
    </message>
    <message>
        <source>Contact point</source>
        <translation>联络点</translation>
    </message>
    <message>
        <source>This is a draft. Alerts follow it once it is saved.</source>
        <translation>这是草稿。保存后才对告警生效。</translation>
    </message>
    <message>
        <source>Edit the policies</source>
        <translation>编辑策略树</translation>
    </message>
    <message>
        <source>Its alerts go to another policy that fits, or else to %1.</source>
        <translation>其告警将交给其他匹配的策略，否则发往 %1。</translation>
    </message>
    <message>
        <source>Policies below it that go with it: %1.</source>
        <translation>随之删除的下级策略：%1。</translation>
    </message>
    <message>
        <source>Delete the policy %1?</source>
        <translation>删除策略 %1？</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>删除</translation>
    </message>
    <message>
        <source>The tree has changed meanwhile, so nothing was deleted.</source>
        <translation>策略树在此期间已变化，因此未删除任何内容。</translation>
    </message>
</context>
<context>
    <name>mdash::console::Preferences</name>
    <message>
        <source>Language of the &amp;desktop</source>
        <translation>跟随桌面语言(&amp;D)</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 秒</translation>
    </message>
    <message>
        <source>&amp;Colours</source>
        <translation>颜色(&amp;C)</translation>
    </message>
    <message>
        <source>Colours of the &amp;desktop</source>
        <translation>跟随桌面配色(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Light</source>
        <translation>浅色(&amp;L)</translation>
    </message>
    <message>
        <source>D&amp;ark</source>
        <translation>深色(&amp;A)</translation>
    </message>
    <message>
        <source>Strong &amp;contrast</source>
        <translation>高对比度(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Density</source>
        <translation>密度(&amp;D)</translation>
    </message>
    <message>
        <source>C&amp;omfortable</source>
        <translation>宽松(&amp;O)</translation>
    </message>
    <message>
        <source>&amp;Compact</source>
        <translation>紧凑(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Size of text</source>
        <translation>文字大小(&amp;S)</translation>
    </message>
    <message>
        <source>La&amp;nguage</source>
        <translation>语言(&amp;N)</translation>
    </message>
    <message>
        <source>Time &amp;zone</source>
        <translation>时区(&amp;Z)</translation>
    </message>
    <message>
        <source>&amp;Local time</source>
        <translation>本地时间(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;UTC</source>
        <translation>UTC(&amp;U)</translation>
    </message>
    <message>
        <source>Refresh in&amp;terval</source>
        <translation>刷新间隔(&amp;T)</translation>
    </message>
    <message>
        <source>%1 cannot be written.</source>
        <translation>无法写入 %1。</translation>
    </message>
    <message>
        <source>%1 is taken by &quot;%2&quot;.</source>
        <translation>%1 已被“%2”占用。</translation>
    </message>
    <message>
        <source>%1 is needed for typing. Expected other keys with Ctrl or Alt, or F1 to F12.</source>
        <translation>%1 用于输入文字。应为带 Ctrl 或 Alt 的其他按键，或 F1 至 F12。</translation>
    </message>
</context>
<context>
    <name>mdash::console::PreferencesForm</name>
    <message>
        <source>Check the keychain</source>
        <translation>检查密钥环</translation>
    </message>
    <message>
        <source>Keychain</source>
        <translation>密钥环</translation>
    </message>
    <message>
        <source>Not asked yet.</source>
        <translation>尚未查询。</translation>
    </message>
    <message>
        <source>It answers.</source>
        <translation>密钥环有响应。</translation>
    </message>
    <message>
        <source>None found, or locked. Passwords are kept until the program ends.</source>
        <translation>未找到或已锁定。密码仅保留到程序退出。</translation>
    </message>
</context>
<context>
    <name>mdash::console::PreviewBar</name>
    <message>
        <source>All</source>
        <translation>全部</translation>
    </message>
    <message>
        <source>Time range as saved</source>
        <translation>已保存的时间范围</translation>
    </message>
    <message>
        <source>Ask for the data again</source>
        <translation>重新获取数据</translation>
    </message>
</context>
<context>
    <name>mdash::console::ProblemsPane</name>
    <message>
        <source>Error</source>
        <translation>错误</translation>
    </message>
    <message>
        <source>Warning</source>
        <translation>警告</translation>
    </message>
    <message>
        <source>Dashboard</source>
        <translation>仪表板</translation>
    </message>
    <message>
        <source>Data source %1</source>
        <translation>数据源 %1</translation>
    </message>
    <message>
        <source>It is not here.</source>
        <translation>此处没有该数据源。</translation>
    </message>
    <message>
        <source>It is not here; another one of its type stands in.</source>
        <translation>此处没有该数据源；由同类型的另一个代替。</translation>
    </message>
    <message>
        <source>Variable %1</source>
        <translation>变量 %1</translation>
    </message>
    <message>
        <source>Panel %1</source>
        <translation>面板 %1</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>Part</source>
        <translation>模块</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>消息</translation>
    </message>
    <message>
        <source>Problems</source>
        <translation>问题</translation>
    </message>
    <message>
        <source>Check again</source>
        <translation>重新检查</translation>
    </message>
    <message>
        <source>Running all panels</source>
        <translation>正在运行所有面板</translation>
    </message>
    <message>
        <source>All panels ran at %1. Enter on a problem of one shows its JSON.</source>
        <translation>所有面板已于 %1 运行。在面板的问题上按 Enter 可显示其 JSON。</translation>
    </message>
    <message>
        <source>No problems were found.</source>
        <translation>未发现问题。</translation>
    </message>
</context>
<context>
    <name>mdash::console::ProfileForm</name>
    <message>
        <source>&amp;Name</source>
        <translation>名称(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Environment</source>
        <translation>环境(&amp;E)</translation>
    </message>
    <message>
        <source>None</source>
        <translation>无</translation>
    </message>
    <message>
        <source>&amp;Colour</source>
        <translation>颜色(&amp;C)</translation>
    </message>
    <message>
        <source>Default</source>
        <translation>默认</translation>
    </message>
    <message>
        <source>Red</source>
        <translation>红色</translation>
    </message>
    <message>
        <source>Orange</source>
        <translation>橙色</translation>
    </message>
    <message>
        <source>Green</source>
        <translation>绿色</translation>
    </message>
    <message>
        <source>Blue</source>
        <translation>蓝色</translation>
    </message>
    <message>
        <source>Purple</source>
        <translation>紫色</translation>
    </message>
    <message>
        <source>No&amp;des</source>
        <translation>节点(&amp;D)</translation>
    </message>
    <message>
        <source>Sign in &amp;with</source>
        <translation>登录方式(&amp;W)</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>密码</translation>
    </message>
    <message>
        <source>Token of a service account</source>
        <translation>服务账号的令牌</translation>
    </message>
    <message>
        <source>&amp;User</source>
        <translation>用户(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Password</source>
        <translation>密码(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Keep it in the keychain</source>
        <translation>保存到密钥环(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Authority (CA)</source>
        <translation>证书颁发机构 (CA)(&amp;A)</translation>
    </message>
    <message>
        <source>Those of the system</source>
        <translation>使用系统的</translation>
    </message>
    <message>
        <source>C&amp;lient certificate</source>
        <translation>客户端证书(&amp;L)</translation>
    </message>
    <message>
        <source>Its ke&amp;y</source>
        <translation>其密钥(&amp;Y)</translation>
    </message>
    <message>
        <source>In the certificate&apos;s file</source>
        <translation>在证书文件中</translation>
    </message>
    <message>
        <source>&amp;Read-only</source>
        <translation>只读(&amp;R)</translation>
    </message>
    <message>
        <source>Watc&amp;h it from the tray, and ring when it cannot</source>
        <translation>在托盘中监视，并在其无法告警时响铃(&amp;H)</translation>
    </message>
    <message>
        <source>Choose…</source>
        <translation>选择…</translation>
    </message>
    <message>
        <source>Choose a file</source>
        <translation>选择文件</translation>
    </message>
    <message>
        <source>PEM files (*.pem *.crt *.cer *.key);;All files (*)</source>
        <translation>PEM 文件 (*.pem *.crt *.cer *.key);;所有文件 (*)</translation>
    </message>
    <message>
        <source>Token</source>
        <translation>令牌</translation>
    </message>
    <message>
        <source>From the keychain, if it is there</source>
        <translation>来自密钥环（如有）</translation>
    </message>
    <message>
        <source>Passphrase of the key</source>
        <translation>密钥口令</translation>
    </message>
    <message>
        <source>If it has one</source>
        <translation>如有</translation>
    </message>
</context>
<context>
    <name>mdash::console::ProfileStore</name>
    <message>
        <source>%1 is no file of profiles: %2</source>
        <translation>%1 不是配置文件：%2</translation>
    </message>
    <message>
        <source>The profile is &quot;%1&quot;, but there are none yet.</source>
        <translation>配置为“%1”，但目前还没有任何配置。</translation>
    </message>
    <message>
        <source>The profile is &quot;%1&quot;, expected one of %2.</source>
        <translation>配置为“%1”，应为 %2 之一。</translation>
    </message>
    <message>
        <source>The name is &quot;%1&quot;, expected one that no other profile has.</source>
        <translation>名称为“%1”，应为其他配置未使用的名称。</translation>
    </message>
</context>
<context>
    <name>mdash::console::QueryBox</name>
    <message>
        <source>Result</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>Query</source>
        <translation>查询</translation>
    </message>
    <message>
        <source>Show it as</source>
        <translation>显示为</translation>
    </message>
    <message>
        <source>Chart</source>
        <translation>图表</translation>
    </message>
    <message>
        <source>Table</source>
        <translation>表格</translation>
    </message>
    <message>
        <source>Log lines</source>
        <translation>日志行</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>运行</translation>
    </message>
    <message>
        <source>Type a query and press Enter.</source>
        <translation>输入查询并按 Enter。</translation>
    </message>
    <message>
        <source>Loading</source>
        <translation>正在加载</translation>
    </message>
</context>
<context>
    <name>mdash::console::ReachTab</name>
    <message>
        <source>No answer</source>
        <translation>无响应</translation>
    </message>
    <message>
        <source>The node is busy, cut off, or of an older release.</source>
        <translation>节点繁忙、失联或版本较旧。</translation>
    </message>
    <message>
        <source>Not used</source>
        <translation>未使用</translation>
    </message>
    <message>
        <source>Reached</source>
        <translation>可达</translation>
    </message>
    <message>
        <source>Not reached</source>
        <translation>不可达</translation>
    </message>
    <message>
        <source>Reach</source>
        <translation>可达性</translation>
    </message>
    <message>
        <source>Is reached by</source>
        <translation>访问目标</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>数据库</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>Heard</source>
        <translation>已收到</translation>
    </message>
    <message>
        <source>Not heard</source>
        <translation>未收到</translation>
    </message>
    <message>
        <source>Data sources are not checked: %1</source>
        <translation>未检查数据源：%1</translation>
    </message>
    <message>
        <source>Not checked</source>
        <translation>未检查</translation>
    </message>
    <message>
        <source>Check again</source>
        <translation>重新检查</translation>
    </message>
    <message>
        <source>Data sources and receivers of this organisation as of %1. Receivers are connected to, and sent nothing.</source>
        <translation>本组织的数据源和接收方，截至 %1。仅与接收方建立连接，不发送任何内容。</translation>
    </message>
    <message>
        <source>Receivers are not checked: %1</source>
        <translation>未检查接收方：%1</translation>
    </message>
</context>
<context>
    <name>mdash::console::ReceiverTestView</name>
    <message>
        <source>Node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Integration</source>
        <translation>集成</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>Results of the test</source>
        <translation>测试结果</translation>
    </message>
    <message>
        <source>A test sends a real message. From each node it shows whether one of them cannot reach the receiver.</source>
        <translation>测试会发送真实消息。从每个节点测试可发现无法连接接收方的节点。</translation>
    </message>
    <message>
        <source>This contact point has no integration, so it tells nobody.</source>
        <translation>此联络点没有集成，因此不会通知任何人。</translation>
    </message>
    <message>
        <source>Sending…</source>
        <translation>正在发送…</translation>
    </message>
    <message>
        <source>Test %1</source>
        <translation>测试 %1</translation>
    </message>
    <message>
        <source>Test messages that arrived: %1 of %2.</source>
        <translation>已送达的测试消息：%1 条，共 %2 条。</translation>
    </message>
    <message>
        <source>No message arrived from %1.</source>
        <translation>来自 %1 的消息未送达。</translation>
    </message>
    <message>
        <source>Delivered</source>
        <translation>已送达</translation>
    </message>
</context>
<context>
    <name>mdash::console::RelatedRows</name>
    <message>
        <source>Details: %1</source>
        <translation>详情：%1</translation>
    </message>
    <message>
        <source>Select one row of the list above.</source>
        <translation>请在上方列表中选择一行。</translation>
    </message>
</context>
<context>
    <name>mdash::console::RevertQuestion</name>
    <message>
        <source>Revert…</source>
        <translation>回退…</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Revert this change of %1?</source>
        <translation>回退对 %1 的此项变更？</translation>
    </message>
    <message>
        <source>Revert</source>
        <translation>回退</translation>
    </message>
    <message>
        <source>Revert a change of %1</source>
        <translation>回退对 %1 的变更</translation>
    </message>
    <message>
        <source>It belongs to organisation %1, and you work in %2.</source>
        <translation>该对象属于组织 %1，而您当前在组织 %2 中。</translation>
    </message>
    <message>
        <source>It has been deleted since.</source>
        <translation>该对象此后已被删除。</translation>
    </message>
    <message>
        <source>Reverted.</source>
        <translation>已回退。</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Not reverted.</source>
        <translation>未回退。</translation>
    </message>
</context>
<context>
    <name>mdash::console::RoutingActs</name>
    <message>
        <source>New</source>
        <translation>新增</translation>
    </message>
    <message>
        <source>Edit</source>
        <translation>编辑</translation>
    </message>
    <message>
        <source>Delete…</source>
        <translation>删除…</translation>
    </message>
    <message>
        <source>the rule %1</source>
        <translation>规则 %1</translation>
    </message>
    <message>
        <source>%1 cannot be deleted. Change first what uses it: %2.</source>
        <translation>无法删除 %1。请先修改使用它的对象：%2。</translation>
    </message>
    <message>
        <source>Nothing was found that uses it.</source>
        <translation>未发现使用它的对象。</translation>
    </message>
    <message>
        <source>Texts that call it will fail. It is used by: %1.</source>
        <translation>调用它的文本将会出错。使用它的有：%1。</translation>
    </message>
    <message>
        <source>Its secrets are lost, so this cannot be undone here.</source>
        <translation>其机密信息将丢失，因此无法在此撤销。</translation>
    </message>
    <message>
        <source>Delete %1?</source>
        <translation>删除 %1？</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>删除</translation>
    </message>
    <message>
        <source>Delete %1</source>
        <translation>删除 %1</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>撤销</translation>
    </message>
    <message>
        <source>Deleted: %1.</source>
        <translation>已删除：%1。</translation>
    </message>
    <message>
        <source>Restore %1</source>
        <translation>还原 %1</translation>
    </message>
</context>
<context>
    <name>mdash::console::RoutingEditor</name>
    <message>
        <source>Undo</source>
        <translation>撤销</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>重做</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>保存</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>放弃</translation>
    </message>
    <message>
        <source>Save or discard this draft first.</source>
        <translation>请先保存或放弃此草稿。</translation>
    </message>
    <message>
        <source>Expected a name.</source>
        <translation>需要填写名称。</translation>
    </message>
    <message>
        <source>Saving</source>
        <translation>正在保存</translation>
    </message>
    <message>
        <source>Save the policies</source>
        <translation>保存策略</translation>
    </message>
    <message>
        <source>Save %1</source>
        <translation>保存 %1</translation>
    </message>
    <message>
        <source>Save over it</source>
        <translation>覆盖保存</translation>
    </message>
    <message>
        <source>What you changed is not saved.</source>
        <translation>您的修改尚未保存。</translation>
    </message>
    <message>
        <source>Discard the changes</source>
        <translation>放弃修改</translation>
    </message>
</context>
<context>
    <name>mdash::console::RoutingForm</name>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
</context>
<context>
    <name>mdash::console::RowActs</name>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
</context>
<context>
    <name>mdash::console::RowsView</name>
    <message>
        <source>Copy as &amp;TSV</source>
        <translation>复制为 TSV(&amp;T)</translation>
    </message>
    <message>
        <source>Copy as &amp;JSON</source>
        <translation>复制为 JSON(&amp;J)</translation>
    </message>
    <message>
        <source>Copy as &amp;Markdown</source>
        <translation>复制为 Markdown(&amp;M)</translation>
    </message>
    <message>
        <source>C&amp;olumns</source>
        <translation>列(&amp;O)</translation>
    </message>
</context>
<context>
    <name>mdash::console::RunningQueriesView</name>
    <message>
        <source>Cancel queries…</source>
        <translation>取消查询…</translation>
    </message>
    <message>
        <source>Filter the running queries</source>
        <translation>筛选正在运行的查询</translation>
    </message>
    <message>
        <source>Running queries</source>
        <translation>正在运行的查询</translation>
    </message>
    <message>
        <source>No query waits for a data source now.</source>
        <translation>当前没有查询在等待数据源。</translation>
    </message>
    <message>
        <source>This node&apos;s release does not tell that.</source>
        <translation>此节点的版本不提供该信息。</translation>
    </message>
    <message>
        <source>%1 does not answer.</source>
        <translation>%1 没有应答。</translation>
    </message>
    <message>
        <source>Younger ones on %1: %2.</source>
        <translation>%1 上较新的查询：%2。</translation>
    </message>
    <message>
        <source>Cancel the selected queries (%1)?</source>
        <translation>取消所选的查询（%1 个）？</translation>
    </message>
    <message>
        <source>Panels that wait for them show an error, and alert rules count one. Esc lets them run.</source>
        <translation>等待这些查询的面板会显示错误，告警规则会记为一次错误。按 Esc 让它们继续运行。</translation>
    </message>
    <message>
        <source>Cancel them</source>
        <translation>确认取消</translation>
    </message>
    <message>
        <source>Cancel queries</source>
        <translation>取消查询</translation>
    </message>
</context>
<context>
    <name>mdash::console::ServiceAccountsPage</name>
    <message>
        <source>Service accounts</source>
        <translation>服务账号</translation>
    </message>
    <message>
        <source>Access</source>
        <translation>访问权限</translation>
    </message>
    <message>
        <source>Filter, such as role:admin expiry:expire</source>
        <translation>筛选，例如 role:管理员 expiry:过期</translation>
    </message>
    <message>
        <source>No service account matches. Programs sign in with the tokens of one.</source>
        <translation>没有匹配的服务账号。程序使用服务账号的令牌登录。</translation>
    </message>
    <message>
        <source>Copy token</source>
        <translation>复制令牌</translation>
    </message>
    <message>
        <source>Token</source>
        <translation>令牌</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Set role</source>
        <translation>设置角色</translation>
    </message>
    <message>
        <source>Disable</source>
        <translation>禁用</translation>
    </message>
    <message>
        <source>Enable</source>
        <translation>启用</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>删除</translation>
    </message>
    <message>
        <source>Add service account</source>
        <translation>添加服务账号</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Expected a name.</source>
        <translation>需要填写名称。</translation>
    </message>
    <message>
        <source>Add service account…</source>
        <translation>添加服务账号…</translation>
    </message>
    <message>
        <source>New service account</source>
        <translation>新建服务账号</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>保存</translation>
    </message>
    <message>
        <source>The service account %1</source>
        <translation>服务账号 %1</translation>
    </message>
    <message>
        <source>Rename…</source>
        <translation>重命名…</translation>
    </message>
    <message>
        <source>Tokens</source>
        <translation>令牌</translation>
    </message>
    <message>
        <source>No program can use this account until it has a token.</source>
        <translation>此账号有了令牌后，程序才能使用它。</translation>
    </message>
    <message>
        <source>Add token</source>
        <translation>添加令牌</translation>
    </message>
    <message>
        <source>Expiry</source>
        <translation>过期时间</translation>
    </message>
    <message>
        <source>After a day</source>
        <translation>1 天后</translation>
    </message>
    <message>
        <source>After %1 days</source>
        <translation>%1 天后</translation>
    </message>
    <message>
        <source>Never</source>
        <translation>从未</translation>
    </message>
    <message>
        <source>New token of %1</source>
        <translation>%1 的新令牌</translation>
    </message>
    <message>
        <source>Add token…</source>
        <translation>添加令牌…</translation>
    </message>
    <message>
        <source>Delete token</source>
        <translation>删除令牌</translation>
    </message>
    <message>
        <source>Copy the token %1 now: it is not shown again.</source>
        <translation>请立即复制令牌 %1：它不会再次显示。</translation>
    </message>
</context>
<context>
    <name>mdash::console::SessionsPage</name>
    <message>
        <source>Sessions</source>
        <translation>会话</translation>
    </message>
    <message>
        <source>Access</source>
        <translation>访问权限</translation>
    </message>
    <message>
        <source>Filter, such as user:ana client:firefox</source>
        <translation>筛选，例如 user:ana client:firefox</translation>
    </message>
    <message>
        <source>No session matches.</source>
        <translation>没有匹配的会话。</translation>
    </message>
    <message>
        <source>Revoke session</source>
        <translation>撤销会话</translation>
    </message>
    <message>
        <source>Sign out everywhere</source>
        <translation>在所有设备上退出登录</translation>
    </message>
    <message>
        <source>Show the user</source>
        <translation>显示用户</translation>
    </message>
</context>
<context>
    <name>mdash::console::SettingsPage</name>
    <message>
        <source>Settings</source>
        <translation>设置</translation>
    </message>
    <message>
        <source>System</source>
        <translation>系统</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>This console</source>
        <translation>此控制台</translation>
    </message>
    <message>
        <source>Shortcuts</source>
        <translation>快捷键</translation>
    </message>
    <message>
        <source>Settings of the cluster</source>
        <translation>集群的设置</translation>
    </message>
    <message>
        <source>No setting matches.</source>
        <translation>没有匹配的设置。</translation>
    </message>
    <message>
        <source>Filter, such as section:server -origin:default</source>
        <translation>筛选，例如 section:server -origin:默认</translation>
    </message>
    <message>
        <source>Values and origins are those of %1. Other values at other nodes: %2. A node reads its settings from file, environment and command line when it starts.</source>
        <translation>值和来源取自 %1。其他节点上不同的值：%2。节点在启动时从文件、环境变量和命令行读取设置。</translation>
    </message>
    <message>
        <source>These are the values of %1. Origins and other nodes are not known now.</source>
        <translation>这些是 %1 的值。目前无法得知来源和其他节点的情况。</translation>
    </message>
</context>
<context>
    <name>mdash::console::ShortcutEditor</name>
    <message>
        <source>Command</source>
        <translation>命令</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>按键</translation>
    </message>
    <message>
        <source>Usual keys</source>
        <translation>默认按键</translation>
    </message>
    <message>
        <source>Shortcuts</source>
        <translation>快捷键</translation>
    </message>
    <message>
        <source>Change the keys…</source>
        <translation>更改按键…</translation>
    </message>
    <message>
        <source>No keys</source>
        <translation>不设按键</translation>
    </message>
    <message>
        <source>Reset all keys</source>
        <translation>重置所有按键</translation>
    </message>
    <message>
        <source>Press the keys for &quot;%1&quot;, or Esc to leave them.</source>
        <translation>请按下用于“%1”的按键，或按 Esc 保持不变。</translation>
    </message>
</context>
<context>
    <name>mdash::console::SilenceForm</name>
    <message>
        <source>Silence</source>
        <translation>静默</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Duration</source>
        <translation>时长</translation>
    </message>
    <message>
        <source>Comment</source>
        <translation>备注</translation>
    </message>
    <message>
        <source>Why, for whoever finds it</source>
        <translation>原因，供他人查看</translation>
    </message>
    <message>
        <source>New silence</source>
        <translation>新建静默</translation>
    </message>
    <message>
        <source>Counting…</source>
        <translation>正在计数…</translation>
    </message>
    <message>
        <source>Name at least one label.</source>
        <translation>请至少指定一个标签。</translation>
    </message>
    <message>
        <source>That is everything that fires.</source>
        <translation>这包括了所有触发中的告警。</translation>
    </message>
    <message>
        <source>Matches one alert now.</source>
        <translation>当前匹配 1 个告警。</translation>
    </message>
    <message>
        <source>Matches %1 alerts now.</source>
        <translation>当前匹配 %1 个告警。</translation>
    </message>
    <message>
        <source>The duration is &quot;%1&quot;, expected one such as 90m, 2h or 3d, of at most ten years.</source>
        <translation>时长为“%1”，应为 90m、2h 或 3d 这样的值，最长十年。</translation>
    </message>
    <message>
        <source>A silence needs a comment.</source>
        <translation>静默需要填写备注。</translation>
    </message>
    <message>
        <source>Silence for %1: %2</source>
        <translation>静默 %1：%2</translation>
    </message>
</context>
<context>
    <name>mdash::console::SilencesPage</name>
    <message>
        <source>Silences</source>
        <translation>静默</translation>
    </message>
    <message>
        <source>Alerting</source>
        <translation>告警</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>Matchers</source>
        <translation>匹配条件</translation>
    </message>
    <message>
        <source>Alerts</source>
        <translation>告警</translation>
    </message>
    <message>
        <source>From</source>
        <translation>开始</translation>
    </message>
    <message>
        <source>Until</source>
        <translation>结束</translation>
    </message>
    <message>
        <source>Created by</source>
        <translation>创建者</translation>
    </message>
    <message>
        <source>Comment</source>
        <translation>备注</translation>
    </message>
    <message>
        <source>Labels</source>
        <translation>标签</translation>
    </message>
    <message>
        <source>Since</source>
        <translation>开始于</translation>
    </message>
    <message>
        <source>No silence is found. A silence keeps alerts from being told for a while.</source>
        <translation>未找到静默。静默可在一段时间内停止告警通知。</translation>
    </message>
    <message>
        <source>Filter, such as state:active by:ana web-3</source>
        <translation>筛选，例如 by:ana web-3</translation>
    </message>
    <message>
        <source>Silenced alerts</source>
        <translation>已静默的告警</translation>
    </message>
    <message>
        <source>The alerts that the selected silences hold are listed here.</source>
        <translation>此处列出所选静默覆盖的告警。</translation>
    </message>
    <message>
        <source>New silence…</source>
        <translation>新建静默…</translation>
    </message>
    <message>
        <source>Duplicate…</source>
        <translation>复制…</translation>
    </message>
    <message>
        <source>Extend</source>
        <translation>延长</translation>
    </message>
    <message>
        <source>Extend by an hour</source>
        <translation>延长 1 小时</translation>
    </message>
    <message>
        <source>Extend by 8 hours</source>
        <translation>延长 8 小时</translation>
    </message>
    <message>
        <source>Extend by a day</source>
        <translation>延长 1 天</translation>
    </message>
    <message>
        <source>Extend by a week</source>
        <translation>延长 1 周</translation>
    </message>
    <message>
        <source>Expire…</source>
        <translation>结束…</translation>
    </message>
    <message>
        <source>it resolves</source>
        <translation>告警恢复时</translation>
    </message>
    <message>
        <source>Extend silences</source>
        <translation>延长静默</translation>
    </message>
    <message>
        <source>Firing alerts that will be told again, unless something else keeps them quiet: %1.</source>
        <translation>若无其他原因阻止，将重新通知的告警：%1 个。</translation>
    </message>
    <message>
        <source>Expire now</source>
        <translation>立即结束</translation>
    </message>
    <message>
        <source>Expire silences</source>
        <translation>结束静默</translation>
    </message>
    <message>
        <source>Expire %1?</source>
        <translation>结束 %1？</translation>
    </message>
</context>
<context>
    <name>mdash::console::SourceFields</name>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Default data source</source>
        <translation>默认数据源</translation>
    </message>
    <message>
        <source>Stored. Type to replace it.</source>
        <translation>已存储。输入内容即可替换。</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>移除</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>移除 %1</translation>
    </message>
</context>
<context>
    <name>mdash::console::SourceForm</name>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Save and test from all nodes</source>
        <translation>保存并从所有节点测试</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>类型</translation>
    </message>
    <message>
        <source>Save or cancel this one first.</source>
        <translation>请先保存或取消当前的数据源。</translation>
    </message>
    <message>
        <source>Expected a name.</source>
        <translation>需要填写名称。</translation>
    </message>
    <message>
        <source>Saving</source>
        <translation>正在保存</translation>
    </message>
    <message>
        <source>Save %1</source>
        <translation>保存 %1</translation>
    </message>
    <message>
        <source>It was changed meanwhile. Saving again sets only the fields that you changed.</source>
        <translation>它已在此期间被更改。再次保存只会设置您更改过的字段。</translation>
    </message>
    <message>
        <source>Save again</source>
        <translation>再次保存</translation>
    </message>
</context>
<context>
    <name>mdash::console::StateTimeline</name>
    <message>
        <source>Timeline of states</source>
        <translation>状态时间线</translation>
    </message>
    <message>
        <source>Instances: %1. Changes of state: %2. The table History lists them.</source>
        <translation>实例：%1。状态变化：%2。“历史”表格列出了它们。</translation>
    </message>
</context>
<context>
    <name>mdash::console::StatusLine</name>
    <message>
        <source>not connected</source>
        <translation>未连接</translation>
    </message>
    <message>
        <source>data %1 old</source>
        <translation>%1前的数据</translation>
    </message>
    <message>
        <source>data of %1</source>
        <translation>%1 的数据</translation>
    </message>
    <message>
        <source>Unsaved drafts: %1</source>
        <translation>未保存的草稿：%1</translation>
    </message>
</context>
<context>
    <name>mdash::console::TailView</name>
    <message>
        <source>Pause</source>
        <translation>暂停</translation>
    </message>
    <message>
        <source>Follow</source>
        <translation>跟随</translation>
    </message>
    <message>
        <source>Pause (%1 more)</source>
        <translation>暂停（另有 %1 条）</translation>
    </message>
</context>
<context>
    <name>mdash::console::TeamsPage</name>
    <message>
        <source>Teams</source>
        <translation>团队</translation>
    </message>
    <message>
        <source>Access</source>
        <translation>访问权限</translation>
    </message>
    <message>
        <source>Filter by name or e-mail</source>
        <translation>按名称或电子邮件筛选</translation>
    </message>
    <message>
        <source>No team matches. A team gives all its members the same permissions.</source>
        <translation>没有匹配的团队。团队为所有成员提供相同的权限。</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>删除</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>保存</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>E-mail</source>
        <translation>邮箱</translation>
    </message>
    <message>
        <source>Expected a name.</source>
        <translation>需要填写名称。</translation>
    </message>
    <message>
        <source>The team %1</source>
        <translation>团队 %1</translation>
    </message>
    <message>
        <source>Add team…</source>
        <translation>添加团队…</translation>
    </message>
    <message>
        <source>New team</source>
        <translation>新建团队</translation>
    </message>
    <message>
        <source>Rename…</source>
        <translation>重命名…</translation>
    </message>
    <message>
        <source>Members</source>
        <translation>成员</translation>
    </message>
    <message>
        <source>This team has no members yet.</source>
        <translation>此团队还没有成员。</translation>
    </message>
    <message>
        <source>Add members</source>
        <translation>添加成员</translation>
    </message>
    <message>
        <source>Logins, with commas between them</source>
        <translation>用户名，以逗号分隔</translation>
    </message>
    <message>
        <source>New members of %1</source>
        <translation>%1 的新成员</translation>
    </message>
    <message>
        <source>Add members…</source>
        <translation>添加成员…</translation>
    </message>
    <message>
        <source>Make admin</source>
        <translation>设为管理员</translation>
    </message>
    <message>
        <source>Make plain member</source>
        <translation>设为普通成员</translation>
    </message>
    <message>
        <source>Remove from the team</source>
        <translation>从团队移除</translation>
    </message>
    <message>
        <source>Folders and dashboards</source>
        <translation>文件夹和仪表板</translation>
    </message>
    <message>
        <source>No folder or dashboard gives this team a permission.</source>
        <translation>没有文件夹或仪表板向此团队授予权限。</translation>
    </message>
</context>
<context>
    <name>mdash::console::Tray</name>
    <message>
        <source>&amp;Clusters…</source>
        <translation>集群(&amp;C)…</translation>
    </message>
    <message>
        <source>&amp;Quit, and watch no more</source>
        <translation>退出并停止监视(&amp;Q)</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>No watched cluster is in trouble.</source>
        <translation>受监视的集群均无故障。</translation>
    </message>
</context>
<context>
    <name>mdash::console::UsagePane</name>
    <message>
        <source>Alert rule that links to it</source>
        <translation>链接到它的告警规则</translation>
    </message>
    <message>
        <source>Public link</source>
        <translation>公开链接</translation>
    </message>
    <message>
        <source>Home page of</source>
        <translation>以它为主页的对象</translation>
    </message>
    <message>
        <source>Playlist that shows it</source>
        <translation>显示它的播放列表</translation>
    </message>
    <message>
        <source>Not named here: %1</source>
        <translation>此处未列出：%1</translation>
    </message>
    <message>
        <source>Data source that it asks</source>
        <translation>它查询的数据源</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>类型</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Usage</source>
        <translation>使用情况</translation>
    </message>
    <message>
        <source>No alert rule, playlist, home page or public link depends on it.</source>
        <translation>没有告警规则、播放列表、主页或公开链接依赖它。</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>未知</translation>
    </message>
</context>
<context>
    <name>mdash::console::UsersPage</name>
    <message>
        <source>Users</source>
        <translation>用户</translation>
    </message>
    <message>
        <source>Access</source>
        <translation>访问权限</translation>
    </message>
    <message>
        <source>Filter, such as role:admin -state:disabled ana</source>
        <translation>筛选，例如 role:管理员 -state:已禁用 ana</translation>
    </message>
    <message>
        <source>Nobody matches.</source>
        <translation>没有匹配的用户。</translation>
    </message>
    <message>
        <source>Add user…</source>
        <translation>添加用户…</translation>
    </message>
    <message>
        <source>Set role</source>
        <translation>设置角色</translation>
    </message>
    <message>
        <source>Disable</source>
        <translation>禁用</translation>
    </message>
    <message>
        <source>Enable</source>
        <translation>启用</translation>
    </message>
    <message>
        <source>Sign out everywhere</source>
        <translation>在所有设备上退出登录</translation>
    </message>
    <message>
        <source>Add user</source>
        <translation>添加用户</translation>
    </message>
    <message>
        <source>Login</source>
        <translation>用户名</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>E-mail</source>
        <translation>邮箱</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>密码</translation>
    </message>
    <message>
        <source>Expected a login or an e-mail address.</source>
        <translation>请输入用户名或邮箱地址。</translation>
    </message>
    <message>
        <source>New user</source>
        <translation>新建用户</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>删除</translation>
    </message>
    <message>
        <source>Remove from the organisation</source>
        <translation>从组织移除</translation>
    </message>
    <message>
        <source>Add to the team</source>
        <translation>加入团队</translation>
    </message>
    <message>
        <source>Team</source>
        <translation>团队</translation>
    </message>
    <message>
        <source>There is no team yet. Add one on the page Teams.</source>
        <translation>还没有团队。请在“团队”页面添加。</translation>
    </message>
    <message>
        <source>Add the selected users to a team</source>
        <translation>将所选用户加入团队</translation>
    </message>
    <message>
        <source>Add to team…</source>
        <translation>加入团队…</translation>
    </message>
    <message>
        <source>Import…</source>
        <translation>导入…</translation>
    </message>
    <message>
        <source>Import users</source>
        <translation>导入用户</translation>
    </message>
    <message>
        <source>Tables (*.csv *.tsv *.txt)</source>
        <translation>表格 (*.csv *.tsv *.txt)</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>导出…</translation>
    </message>
    <message>
        <source>Export users</source>
        <translation>导出用户</translation>
    </message>
    <message>
        <source>Nothing was imported.</source>
        <translation>未导入任何内容。</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Users in the file: %1. Changes that wait in the plan: %2.</source>
        <translation>文件中的用户：%1。计划中待执行的更改：%2。</translation>
    </message>
    <message>
        <source>Columns that are ignored: %1.</source>
        <translation>已忽略的列：%1。</translation>
    </message>
    <message>
        <source>The list of users is not there yet.</source>
        <translation>用户列表尚未加载。</translation>
    </message>
    <message>
        <source>Users written to %1: %2.</source>
        <translation>已写入 %1 的用户：%2。</translation>
    </message>
    <message>
        <source>Nothing was exported.</source>
        <translation>未导出任何内容。</translation>
    </message>
    <message>
        <source>Profile</source>
        <translation>个人资料</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>保存</translation>
    </message>
    <message>
        <source>Server administrator</source>
        <translation>服务器管理员</translation>
    </message>
    <message>
        <source>Profile of %1</source>
        <translation>%1 的个人资料</translation>
    </message>
    <message>
        <source>Edit user…</source>
        <translation>编辑用户…</translation>
    </message>
    <message>
        <source>Set password</source>
        <translation>设置密码</translation>
    </message>
    <message>
        <source>New password</source>
        <translation>新密码</translation>
    </message>
    <message>
        <source>Once more</source>
        <translation>再次输入</translation>
    </message>
    <message>
        <source>New password for %1. Their other sessions end.</source>
        <translation>%1 的新密码。该用户的其他会话将结束。</translation>
    </message>
    <message>
        <source>The two passwords differ.</source>
        <translation>两次输入的密码不一致。</translation>
    </message>
    <message>
        <source>Set password…</source>
        <translation>设置密码…</translation>
    </message>
    <message>
        <source>Organisations</source>
        <translation>组织</translation>
    </message>
    <message>
        <source>In no organisation.</source>
        <translation>不属于任何组织。</translation>
    </message>
    <message>
        <source>Add to the organisation</source>
        <translation>加入该组织</translation>
    </message>
    <message>
        <source>Organisation</source>
        <translation>组织</translation>
    </message>
    <message>
        <source>Another organisation for %1</source>
        <translation>为 %1 添加组织</translation>
    </message>
    <message>
        <source>Add to an organisation…</source>
        <translation>加入组织…</translation>
    </message>
    <message>
        <source>Set role there</source>
        <translation>设置在该组织的角色</translation>
    </message>
    <message>
        <source>Remove from there</source>
        <translation>从该组织移除</translation>
    </message>
    <message>
        <source>Teams</source>
        <translation>团队</translation>
    </message>
    <message>
        <source>In no team of this organisation.</source>
        <translation>不属于此组织的任何团队。</translation>
    </message>
    <message>
        <source>Remove from the team</source>
        <translation>从团队移除</translation>
    </message>
    <message>
        <source>Sessions</source>
        <translation>会话</translation>
    </message>
    <message>
        <source>Signed in nowhere.</source>
        <translation>未在任何设备上登录。</translation>
    </message>
    <message>
        <source>Revoke session</source>
        <translation>撤销会话</translation>
    </message>
    <message>
        <source>All invitations</source>
        <translation>所有邀请</translation>
    </message>
    <message>
        <source>No invitation waits.</source>
        <translation>没有待处理的邀请。</translation>
    </message>
    <message>
        <source>Copy link</source>
        <translation>复制链接</translation>
    </message>
    <message>
        <source>Revoke invitation</source>
        <translation>撤销邀请</translation>
    </message>
    <message>
        <source>Invite</source>
        <translation>邀请</translation>
    </message>
    <message>
        <source>E-mail or login</source>
        <translation>电子邮件或用户名</translation>
    </message>
    <message>
        <source>Send the link by e-mail</source>
        <translation>通过邮件发送链接</translation>
    </message>
    <message>
        <source>Invite…</source>
        <translation>邀请…</translation>
    </message>
    <message>
        <source>New invitation</source>
        <translation>新邀请</translation>
    </message>
</context>
<context>
    <name>mdash::console::VersionsPane</name>
    <message>
        <source>Version</source>
        <translation>版本</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>User</source>
        <translation>用户</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>消息</translation>
    </message>
    <message>
        <source>Restore…</source>
        <translation>还原…</translation>
    </message>
    <message>
        <source>Versions</source>
        <translation>版本</translation>
    </message>
    <message>
        <source>Version %1 becomes the newest, for all who look at the dashboard. The others stay.</source>
        <translation>版本 %1 将成为所有查看者看到的最新版本。其他版本会保留。</translation>
    </message>
    <message>
        <source>Restore</source>
        <translation>还原</translation>
    </message>
    <message>
        <source>Select a version to see what it changed, or two to compare them.</source>
        <translation>选择一个版本查看其更改，或选择两个进行比较。</translation>
    </message>
    <message>
        <source>No version before this one is kept.</source>
        <translation>没有保留更早的版本。</translation>
    </message>
    <message>
        <source>From version %1 to version %2</source>
        <translation>从版本 %1 到版本 %2</translation>
    </message>
    <message>
        <source>Restore version %1 of %2</source>
        <translation>还原 %2 的版本 %1</translation>
    </message>
</context>
<context>
    <name>mdash::console::WindowMenus</name>
    <message>
        <source>&amp;Sort by</source>
        <translation>排序依据(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;File</source>
        <translation>文件(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Edit</source>
        <translation>编辑(&amp;E)</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>视图(&amp;V)</translation>
    </message>
    <message>
        <source>&amp;Layouts</source>
        <translation>布局(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Go</source>
        <translation>转到(&amp;G)</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>帮助(&amp;H)</translation>
    </message>
</context>
<context>
    <name>mdash::console::WindowSearch</name>
    <message>
        <source>Search or run…</source>
        <translation>搜索或运行…</translation>
    </message>
    <message>
        <source>&gt; action    @ user    # dashboard    ! node    Ctrl+Enter: in a new tab</source>
        <translation>&gt; 操作    @ 用户    # 仪表板    ! 节点    Ctrl+Enter：在新选项卡中打开</translation>
    </message>
    <message>
        <source>Go to this address</source>
        <translation>转到此地址</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>集群</translation>
    </message>
</context>
<context>
    <name>mdash::console::WriteBar</name>
    <message>
        <source>Such as the number of a ticket</source>
        <translation>例如工单编号</translation>
    </message>
    <message>
        <source>Reas&amp;on</source>
        <translation>原因(&amp;O)</translation>
    </message>
    <message>
        <source>Open writing for 15 minutes</source>
        <translation>开启写入 15 分钟</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Only this program guards it, and no audit log gets the reason: the nodes cannot, with a token or if they are older.</source>
        <translation>仅由本程序把关，原因不会写入审计日志：使用令牌或节点版本较旧时，节点无法做到。</translation>
    </message>
    <message>
        <source>The audit log gets the reason with each change.</source>
        <translation>每次更改都会将原因写入审计日志。</translation>
    </message>
    <message>
        <source>Writing was not opened.</source>
        <translation>未开启写入。</translation>
    </message>
    <message>
        <source>%1 is production.</source>
        <translation>%1 是生产环境。</translation>
    </message>
    <message>
        <source>Your change waits until you say why. %1</source>
        <translation>说明原因后才会执行您的更改。%1</translation>
    </message>
    <message>
        <source>Say why you change it. %1</source>
        <translation>请说明更改的原因。%1</translation>
    </message>
    <message>
        <source>Writing is open until %1.</source>
        <translation>写入开启至 %1。</translation>
    </message>
    <message>
        <source>Reason: &quot;%1&quot;. %2</source>
        <translation>原因：“%1”。%2</translation>
    </message>
    <message>
        <source>Close writing</source>
        <translation>关闭写入</translation>
    </message>
</context>
<context>
    <name>mdash::console::WriteGuard</name>
    <message>
        <source>Nothing was changed: this window is read-only.</source>
        <translation>未做任何更改：此窗口为只读。</translation>
    </message>
    <message>
        <source>The reason has %1 characters, expected 1 to %2.</source>
        <translation>原因有 %1 个字符，应为 1 到 %2 个。</translation>
    </message>
    <message>
        <source>Nothing was changed: writing was not opened.</source>
        <translation>未做任何更改：未开启写入。</translation>
    </message>
</context>
</TS>
