# Directive (EU) 2022/2555, Article 23, paragraphs 4 to 6.
early-warning: {after: aware, within: 24h}
notification:  {after: aware, within: 72h}
response:      {after: early-warning, within: 24h, ours: yes}
notice:        {after: abroad, ours: yes}
final:         {after: notification, within: 1 month, or: progress}
last-report:   {after: [progress, handled], within: 1 month, or: final}
